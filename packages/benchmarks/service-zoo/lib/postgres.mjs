// A service's PostgreSQL connection pool.
import pg from 'pg';

export const pool = new pg.Pool({ host: 'db', user: 'postgres', connectionTimeoutMillis: 2000, query_timeout: 5000 });
// These errors are safe to ignore, because a broken connection either fails its query or is dropped from the pool.
pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}));
