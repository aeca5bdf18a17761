// The connections of a service to PostgreSQL.
import pg from 'pg';

export const pool = new pg.Pool({ host: 'db', user: 'postgres', connectionTimeoutMillis: 2000, query_timeout: 5000 });
// A broken connection also fails its query, or leaves the pool.
pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}));
