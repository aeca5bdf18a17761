/** The main entry, plus what the servers of barksim need. It may change in any version. */
export * from './index.ts';
export { digestOf, findCache, ignoringErrors, markUsed, removeLeastUsed } from './cache-directory.ts';
export type { DeviceHost, ServerPlace } from './process/device-host.ts';
export { deviceProcess, guestOptionsOf } from './node-process.ts';
export { confirmsWrite } from './recording/exchange.ts';
export { allowingMissingRecordings, isAwaitedRowsFile } from './recording/recorded-requests.ts';
export {
  numberedStandIn,
  numericStandIn,
  quoteStandIns,
  signatureOf,
  standInForSignature,
  standInForValue,
} from './recording/stand-ins.ts';
export { isWrite, isWriteRoute } from './recording/routes.ts';
export { WARNING_MICROS } from './rules/suspicion.ts';
export { databaseLoadOf } from './faults/databases.ts';
export { SERVICE_RULES } from './rules/rule-names.ts';
export type { DataSource, IdVariant, Row, Snapshot, Tables } from './snapshots/snapshot.ts';
export { noteFailedRace, prepareSnapshots, readSnapshot } from './snapshots/read-snapshot.ts';
export type { ServiceStatus } from './profile/service-status.ts';
