/** The main entry, plus what the servers of barksim need. It may change in any version. */
export * from './index.ts';
export { WARNING_MICROS } from './checks/suspicion.ts';
export type { Device, DeviceHost } from './device.ts';
export { DEFAULT_START_MILLIS } from './guest/guest-clock.ts';
export { deviceProcess } from './node-process.ts';
export { emitInProcess, findDevice } from './process-program.ts';
export { baseDirectoryOf, findFile } from './program-files.ts';
