// Stores wallet balances and a record of each deposit.
import { serve } from '../lib/serve.mjs';
import { transaction } from '../lib/transaction.mjs';

serve({
  'PUT /wallets/:wallet/deposits/:id': ({ wallet, id, body: amount }) =>
    transaction(async (query) => {
      const [{ balance }] = await query('select balance from wallet where id = $1 for update', wallet);
      const added = await query(
        'insert into deposit values ($1, $2, $3) on conflict do nothing returning id',
        id,
        wallet,
        amount,
      );
      if (added.length > 0) await query('update wallet set balance = $1 where id = $2', balance + amount, wallet);
      return [204];
    }),
});
