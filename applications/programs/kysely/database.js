import { Kysely, PostgresDialect } from 'kysely';
import { createPool } from '../../shared/pool.mjs';

export const db = new Kysely({ dialect: new PostgresDialect({ pool: createPool() }) });
