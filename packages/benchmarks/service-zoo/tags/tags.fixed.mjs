// Keeps the tags of a blog. The first use of a tag creates it.
import { pool } from '../lib/postgres.mjs';
import { serve } from '../lib/serve.mjs';

serve({
  async 'PUT /tags/:name'({ name }) {
    await pool.query('insert into tag (name) values ($1) on conflict do nothing', [name]);
    return [204];
  },
});
