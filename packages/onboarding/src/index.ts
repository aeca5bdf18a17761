/** `barksim init` and `barksim record`, without their argument parsing. */
export { init } from './init/init.ts';
export { record } from './record/record.ts';
export type { Terminal } from './terminal.ts';
