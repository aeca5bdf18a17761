/** For `barksim record`. Not public. */
export type { Fixtures, Omission } from './temporary/fixtures.ts';
export type { Mail } from './mail.ts';
export { TemporaryNetwork } from './temporary/temporary-network.ts';
export type { TemporaryServer, TemporarySetup } from './temporary/temporary-server.ts';
