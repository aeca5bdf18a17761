import { Socket } from 'node:net';

const SILENCE_MILLIS = 15_000;

/**
 * Options of pg for connections that may die without an error. The client ends a silent connection, and the server ends
 * its transaction, which holds locks. `query_timeout` is not enough for an ORM that returns the connection to its pool.
 */
export const PG_OPTIONS = {
  connectionString: process.env.DATABASE_URL,
  idle_in_transaction_session_timeout: SILENCE_MILLIS,
  stream() {
    const socket = new Socket();
    return socket.setTimeout(SILENCE_MILLIS, () => socket.destroy(new Error('PostgreSQL is silent')));
  },
};
