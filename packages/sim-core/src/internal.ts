/**
 * Engine internals, for the packages in this repository that search runs, inspect them or add node kinds. Nothing here
 * is also exported from the main entry point. Scenarios don't need this module, and it may change in any release.
 */
export { World } from './engine/world.ts';
export { WorldSource } from './run/build-world.ts';
export { limitRuns } from './engine/heartbeat.ts';
export { MAX_WAITING_WORK } from './engine/overtime.ts';
export { describeCrash, isRefusedChange } from './engine/handlers/alias-detector.ts';
export { endTerminatedRun } from './engine/handlers/moment.ts';
export { areGuardsInstalled, withGuards, withoutGuards } from './guards/guards.ts';
export { deferFreezing } from './fingerprint/deep-freeze.ts';
export { CauseFinder } from './timeline/causes.ts';
export { loadWorld, saveWorld } from './timeline/checkpoint.ts';
export * from './timeline/explanation.ts';
export * from './timeline/inspection.ts';
export type { DiskImage, StoppedDisk } from './disk/sim-disk.ts';
export { applyFilePatches, BLOCK_BYTES } from './disk/damage.ts';
export type { ChangeFate, ExternalFiles, ExternalDiskFaults } from './disk/external-files.ts';
export { KEPT, ONLY_LENGTH } from './disk/survivors.ts';
export type { PageCache } from './disk/page-cache.ts';
export { lookUp, type StatePath } from './timeline/state-path.ts';
export { InvalidValueError, OutsideError, UnknownNameError } from './validation/contract-error.ts';
export { StaleRecordingError, type ServerRecording } from './contract/server-recordings.ts';
export { execute } from './run/run-seed.ts';
export { OpenRun } from './run/open-run.ts';
export { describeDamage, describeFileCall, joinWrites } from './trace/file-calls.ts';
export { maskName, standsFor } from './trace/masked-names.ts';
export { Secrets } from './trace/secrets.ts';
export { DISK_OPTIONS } from './disk/sim-disk.ts';
export { faultSchema } from './engine/faults/fault-shape.ts';
export { INTERVENTIONS } from './interventions/intervention.ts';
export { LINK_OPTIONS } from './network/network-options.ts';
export { ACTIVITY_KINDS, groupByEvent } from './trace/tracer.ts';
export { announcePreparation, listenToPreparations } from './run/preparations.ts';
export { moveFaults, timesOf } from './faults/fault-times.ts';
export { checkFaults } from './engine/faults/check-fault.ts';
export { IncrementalCopier } from './plain-data/incremental-copier.ts';
export { nameRoute } from './engine/exchanges.ts';
export { findDiskError } from './disk/disk-error.ts';
export { DISK_METHODS, diskCallOf, isDiskCall, SYNC_CALL, type DiskMethod } from './values/calls.ts';
