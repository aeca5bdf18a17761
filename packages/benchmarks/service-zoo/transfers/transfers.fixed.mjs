// Moves money between accounts.
import { serve } from '../lib/serve.mjs';
import { transaction } from '../lib/transaction.mjs';

serve({
  'POST /transfers': ({ body: { from, to, amount } }) =>
    transaction(async (query) => {
      await query('select from account where id in ($1, $2) order by id for update', from, to);
      await query('update account set balance = balance - $1 where id = $2', amount, from);
      await query('update account set balance = balance + $1 where id = $2', amount, to);
      return [204];
    }),
});
