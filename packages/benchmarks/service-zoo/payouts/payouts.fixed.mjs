// Records invoice payouts, retrying if the database fails.
import { retry } from '../lib/call.mjs';
import { serve } from '../lib/serve.mjs';
import { transaction } from '../lib/transaction.mjs';

serve({
  async 'POST /invoices/:invoice/payouts'({ invoice, body: amount }) {
    const id = crypto.randomUUID();
    await retry(() =>
      transaction(async (query) => {
        const added = await query(
          'insert into payout values ($1, $2, $3) on conflict do nothing returning id',
          id,
          invoice,
          amount,
        );
        if (added.length > 0) await query("insert into journal values ($1, 'created')", id);
      }),
    );
    return [201];
  },
});
