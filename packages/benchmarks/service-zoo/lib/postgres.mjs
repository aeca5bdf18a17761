// The connections of a service to PostgreSQL.
import { always } from 'barksim/inside';
import pg from 'pg';

export const pool = new pg.Pool({ host: 'db', user: 'postgres', connectionTimeoutMillis: 2000, query_timeout: 5000 });
// A broken connection also fails its query, or leaves the pool.
pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}));

/** Runs `body` in a transaction, and returns its result. `body` gets a function that returns the rows of a query. */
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
