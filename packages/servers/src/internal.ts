/** For `barksim record`. Not public. */
export type { Fixtures, Omission } from './postgres/fixtures.ts';
export { TemporaryPostgres } from './postgres/temporary-postgres.ts';
export type { Mail } from './mail.ts';
export { TemporaryNetwork } from './temporary/temporary-network.ts';
export type { TemporarySetup } from './temporary/temporary-server.ts';
