/** Implements `barksim init` and `barksim record`. Their arguments are parsed in the `barksim` package. */
export { init } from './init/init.ts';
export { record } from './record/record.ts';
export type { Terminal } from './terminal.ts';
