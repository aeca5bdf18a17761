import pg from 'pg';

const pools = {};

/** Runs a query on `host` and returns its rows. */
export async function query(host, text, values = []) {
  const options = { host, user: 'postgres', query_timeout: 1000, connectionTimeoutMillis: 1000 };
  pools[host] ??= new pg.Pool(options).on('error', () => {});
  return (await pools[host].query(text, values)).rows;
}
