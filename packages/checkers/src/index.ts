/** The public API, re-exported by `barksim/protocols`. */

// Histories
export { isPending, type Operation } from './history/operation.ts';

// Checkers
export { checkFile } from './check-file/check-file.ts';
export { checkPrefixes } from './check-prefixes.ts';
export { checkLinearizability } from './linearizability/check-linearizability.ts';
export { consistencyTable } from './sessions/consistency-table.ts';
export { checkListAppend, checkReadWriteRegister } from './transactions/check-anomalies.ts';

// Models
export { queue, setModel, stack } from './models/collections.ts';
export { counter, mutex } from './models/counter-and-mutex.ts';
export { multiRegister } from './models/multi-register.ts';
export { casRegister, keyValue, register } from './models/registers.ts';
export { IMPOSSIBLE, type Specification } from './models/specification.ts';
