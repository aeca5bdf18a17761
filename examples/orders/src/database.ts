// The shop's tables and its PostgreSQL connection pool.
import { drizzle } from 'drizzle-orm/node-postgres';
import { integer, pgTable, serial, text } from 'drizzle-orm/pg-core';
import pg from 'pg';

export const products = pgTable('products', {
  name: text().primaryKey(),
  stock: integer().notNull(),
  delivered: integer().notNull(),
});

export const orders = pgTable('orders', {
  id: serial().primaryKey(),
  cart: text().notNull(),
  product: text().notNull(),
});

/** Confirmations waiting to be sent. The workers use this table as their job queue. */
export const outbox = pgTable('outbox', {
  id: serial().primaryKey(),
  cart: text().notNull(),
});

const pool = new pg.Pool({
  connectionString: process.env.DATABASE_URL,
  connectionTimeoutMillis: 2000,
  query_timeout: 5000,
});
// Without these listeners, a broken connection would crash the process.
pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}));

export const db = drizzle(pool);

type Transaction = Parameters<Parameters<typeof db.transaction>[0]>[0];

/** Like `db.transaction`, but closes the connection on error, because a timeout can leave the transaction open. */
export async function transaction<Result>(body: (tx: Transaction) => Promise<Result>): Promise<Result> {
  const client = await pool.connect();
  try {
    const result = await drizzle(client).transaction(body);
    client.release();
    return result;
  } catch (error) {
    client.release(true);
    throw error;
  }
}
