/** For `barksim init` and `barksim record`. Not public. */
export { postgresServerIn } from './postgres/postgres-server.ts';
export type { Fixtures, Omission } from './postgres/fixtures.ts';
export { TemporaryPostgres } from './postgres/temporary-postgres.ts';
export { TemporaryNetwork } from './temporary/temporary-network.ts';
export type { TemporarySetup } from './temporary/temporary-server.ts';
