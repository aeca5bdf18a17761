// Records invoice payouts, retrying if the database fails.
import { retry } from '../lib/call.mjs';
import { serve } from '../lib/serve.mjs';
import { transaction } from '../lib/transaction.mjs';

serve({
  async 'POST /invoices/:invoice/payouts'({ invoice, body: amount }) {
    await retry(() =>
      transaction(async (query) => {
        const [{ id }] = await query(
          'insert into payout (invoice, amount) values ($1, $2) returning id',
          invoice,
          amount,
        );
        await query("insert into journal values ($1, 'created')", id);
      }),
    );
    return [201];
  },
});
