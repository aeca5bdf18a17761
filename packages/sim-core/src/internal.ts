/**
 * The main entry plus the simulated cluster itself, for the other packages of this repository.
 * Scenarios do not need it, and it may change in any version.
 */
export * from './index.ts';
export { World } from './engine/world.ts';
export { WorldSource } from './engine/build-world.ts';
export { liftGuards, withGuards, withoutGuards } from './engine/guards.ts';
export { CauseFinder } from './timeline/causes.ts';
export * from './timeline/checkpoint.ts';
export * from './timeline/explanation.ts';
export * from './timeline/inspection.ts';
export type { DiskSave } from './disk/disk-save.ts';
export * from './timeline/state-path.ts';
export { OutsideError } from './engine/contract-error.ts';
export { StaleTapeError, type Tape } from './engine/tapes.ts';
export { collectRuns, type FinishedRun } from './run-seed.ts';
