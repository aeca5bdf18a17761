// Stores a blog's tags, creating each one on first use.
import { pool } from '../lib/postgres.mjs';
import { serve } from '../lib/serve.mjs';

serve({
  async 'PUT /tags/:name'({ name }) {
    await pool.query('insert into tag (name) select $1 where not exists (select from tag where name = $1)', [name]);
    return [204];
  },
});
