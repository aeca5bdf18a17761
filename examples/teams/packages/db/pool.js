import pg from 'pg';

export const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, query_timeout: 5000 });
