// Keeps the tags of a blog. The first use of a tag creates it.
import { pool } from '../lib/postgres.mjs';
import { serve } from '../lib/serve.mjs';

serve({
  async 'PUT /tags/:name'({ name }) {
    await pool.query('insert into tag (name) select $1 where not exists (select from tag where name = $1)', [name]);
    return [204];
  },
});
