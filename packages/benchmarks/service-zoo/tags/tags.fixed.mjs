// Stores a blog's tags, creating each one on first use.
import { pool } from '../lib/postgres.mjs';
import { serve } from '../lib/serve.mjs';

serve({
  async 'PUT /tags/:name'({ name }) {
    await pool.query('insert into tag (name) values ($1) on conflict do nothing', [name]);
    return [204];
  },
});
