import pg from 'pg';
import { PG_OPTIONS } from './pg-options.mjs';

const report = (error) => console.log(`database: ${error.message}`);

/** Returns a pool that survives broken connections. A client that is in use emits its error itself, not on the pool. */
export function createPool() {
  const pool = new pg.Pool(PG_OPTIONS);
  return pool.on('error', report).on('connect', (client) => client.on('error', report));
}

/** Returns the result of `work(client)`, which runs in a transaction. */
export async function inTransaction(pool, work) {
  const client = await pool.connect();
  try {
    await client.query('begin');
    const result = await work(client);
    await client.query('commit');
    client.release();
    return result;
  } catch (error) {
    // The pool closes the connection, which rolls back.
    client.release(error);
    throw error;
  }
}
