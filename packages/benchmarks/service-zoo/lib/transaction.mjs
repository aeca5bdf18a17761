// Runs transactions on the service's connection pool.
import { always } from 'barksim/inside';
import { pool } from './postgres.mjs';

/** Runs `body` in a transaction and returns its result. `body` receives a query function that returns rows. */
export async function transaction(body, begin = 'begin') {
  const client = await pool.connect();
  try {
    await client.query(begin);
    const result = await body(async (sql, ...values) => (await client.query(sql, values)).rows);
    await client.query('commit');
    client.release();
    return result;
  } catch (error) {
    always(error.code !== '40P01', 'no deadlock', error.message);
    // Closes the connection, which rolls the transaction back.
    client.release(true);
    throw error;
  }
}
