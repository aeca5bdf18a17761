// Tracks which doctors are on call. A doctor may leave if another one stays.
import { pool } from '../lib/postgres.mjs';
import { serve } from '../lib/serve.mjs';
import { transaction } from '../lib/transaction.mjs';

serve({
  async 'PUT /on-call/:name'({ name }) {
    await pool.query('update doctor set on_call = true where name = $1', [name]);
    return [204];
  },
  'DELETE /on-call/:name': ({ name }) =>
    transaction(async (query) => {
      const others = await query('select name from doctor where on_call and name <> $1', name);
      if (others.length === 0) return [409];
      await query('update doctor set on_call = false where name = $1', name);
      return [204];
    }, 'begin isolation level serializable'),
});
