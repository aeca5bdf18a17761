// Stores each post with an event. A loop turns the events into notifications.
import { setTimeout as sleep } from 'node:timers/promises';
import { pool } from '../lib/postgres.mjs';
import { serve } from '../lib/serve.mjs';
import { transaction } from '../lib/transaction.mjs';

async function notify() {
  const { rows } = await pool.query(
    'select id, post from event where id > (select coalesce(max(event), 0) from notification) order by id',
  );
  for (const { id, post } of rows) {
    await pool.query('insert into notification values ($1, $2) on conflict do nothing', [id, `new post ${post}`]);
  }
}

serve({
  async 'PUT /posts/:id'({ id, body }) {
    await transaction(async (query) => {
      await query('insert into post values ($1, $2)', id, body);
      await query('insert into event (post) values ($1)', id);
    });
    return [201];
  },
});

for (;;) {
  await sleep(1000);
  await notify().catch((error) => console.error(error.message));
}
