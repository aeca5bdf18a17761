/** For `barksim init` and `barksim record`. Not public. */
export { ProjectCopy, withWorkspace } from './confinement/project-copy.ts';
export type { Fixtures, Omission } from './temporary/fixtures.ts';
export type { Mail } from './smtp/mail.ts';
export { TemporaryNetwork, type ConfinedCommand } from './temporary/temporary-network.ts';
export type { TemporaryServer, TemporarySetup } from './temporary/temporary-server.ts';
