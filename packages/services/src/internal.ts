/** The public API, plus internals that other barksim packages need. The internals can change in any version. */
export * from './index.ts';
export { hasWritten } from './obligations/steps.ts';
export { listPlaces, type DeviceHost, type ServerPlace } from './process/device-host.ts';
export { deviceProcess, guestOptionsOf } from './node-process.ts';
export { allowingMissingRows, isAwaitedRowsFile } from './recorded-requests/recorded-requests.ts';
export {
  numberedStandIn,
  numericStandIn,
  quoteStandIns,
  signatureOf,
  standInForSignature,
  standInForValue,
} from './recorded-requests/stand-ins.ts';
export { WARNING_MICROS } from './rules/suspicion.ts';
export { databaseLoadOf } from './faults/kinds/databases.ts';
export { SERVICE_RULES } from './rules/rule-names.ts';
export type { DataSource, IdVariant, Row, Snapshot, Tables } from './serial-runs/snapshots/snapshot.ts';
export { noteFailedRace, prepareSnapshots, readSnapshot } from './serial-runs/snapshots/read-snapshot.ts';
export type { ServiceStatus } from './watch/service-status.ts';
export type { ConfiguredProgram, ReplicatedProgram } from './faults/targeting/fault-targets.ts';
export type { ListeningProgram } from './profile/ports.ts';
export { LastOutput } from './watch/last-output.ts';
