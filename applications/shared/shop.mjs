/** The workload for PostgreSQL job queues. An order and its job commit together, and workers compete for the jobs. */
import { randomUUID } from 'node:crypto';
import { inTransaction } from './pool.mjs';

const ORDERS_PER_REQUEST = 2;

/** Places orders at once. `addJob(client, payload)` uses the transaction. Returns "fine" once any order is shipped. */
export async function placeOrders(pool, addJob) {
  const place = async (client) => {
    const id = randomUUID();
    await client.query('insert into purchase (id) values ($1)', [id]);
    await addJob(client, { id });
  };
  await Promise.all(Array.from({ length: ORDERS_PER_REQUEST }, () => inTransaction(pool, place)));
  const { rowCount } = await pool.query('select id from purchase where is_shipped limit 1');
  return rowCount > 0 ? 'fine' : 'nothing is shipped yet';
}

/** Runs a job. The first attempt fails, so that the queue must retry it. */
export async function ship(pool, { id }, attempt) {
  await pool.query('insert into attempt values ($1, $2)', [id, attempt]);
  if (attempt === 1) throw new Error('the first attempt fails');
  await pool.query('update purchase set is_shipped = true where id = $1', [id]);
}
