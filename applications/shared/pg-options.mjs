import { Socket } from 'node:net';

const SILENCE_MILLIS = 15_000;

/**
 * pg options for connections that may die silently. The client closes an idle connection, and the server aborts its
 * transaction to release the locks. `query_timeout` isn't enough if an ORM returns the connection to its pool.
 */
export const PG_OPTIONS = {
  connectionString: process.env.DATABASE_URL,
  idle_in_transaction_session_timeout: SILENCE_MILLIS,
  stream() {
    const socket = new Socket();
    return socket.setTimeout(SILENCE_MILLIS, () => socket.destroy(new Error('PostgreSQL is silent')));
  },
};
