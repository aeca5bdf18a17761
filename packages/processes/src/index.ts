/** The runtime for Node.js programs. Higher-level packages use it to run a program as a node and observe its events. */

// Running a program as a node.
export {
  checkRuntime,
  describeProgram,
  prepareProgram,
  ARGUMENTS,
  ENVIRONMENT,
  PROGRAM_OPTIONS,
  visibleFilesOf,
  type Environment,
  type ProcessCluster,
  type ProcessContext,
  type ProgramOptions,
} from './describe-program.ts';
export { baseDirectoryOf, checkInstalled, filesAmong, findFile, packageDirectoryOf } from './program-files.ts';
export {
  createProcessProgram,
  emitInProcess,
  findDevice,
  findMachine,
  MESSAGE_TYPES,
  NODE_PROCESS,
  type ProcessState,
} from './machine/process-program.ts';
export { durableFile } from './files/durable-file.ts';
export { asHarness, type Device } from './guest/device.ts';
export { copyDatabases, queryCopy, type SqliteQuery } from './sqlite/database-copies.ts';
export { createDatabase } from './sqlite/create-database.ts';
export type { GuestOptions } from './guest/guest-options.ts';
export { parseNodeOptions } from './guest/node-options.ts';

// Inputs from the real machine.
export { expandVariables } from './env-syntax.ts';
export { digestInputs } from './loader/input-digest.ts';
export { foldersAboveOutputs, type Build, type BuildOutputs } from './paths/build-overlay.ts';
export { findRepository, listEmptyFolders, listIgnored, standingOf } from './paths/git-files.ts';
export { isInside, toSimulatedPath } from './paths/paths.ts';
export { findProjectRoot } from './paths/project-boundary.ts';
export { noteInput, recordInputs, type RealInput } from './paths/real-inputs.ts';
export { findIgnoredPart, HIDDEN_SETTINGS, INSTALLED, Visibility } from './paths/visibility.ts';

// Process events.
export type * from './guest/guest-listener.ts';
export type { ConnectionError, ConnectionEvents, Interceptor } from './tcp/tcp-connection.ts';

// The parts of a process that a listener can read.
export { UNSETTLED_AWAIT, type Guest } from './guest/guest.ts';
export { currentGuest, findCurrentGuest, isExposing } from './guest/current-guest.ts';
export { DEFAULT_START_MILLIS } from './guest/guest-clock.ts';
export { isHandleType } from './guest/async-scope.ts';
export { Timeout } from './guest/guest-timers.ts';
export { createInside } from './guest/inside-module.ts';
export type { Machine } from './machine/machine.ts';
export { HIDDEN_FILE, WORKING_DIRECTORY, WORKSPACE } from './guest/project.ts';
export { addressOfNode } from './guest/host-names.ts';
export type { TcpConnection, TcpTimeouts } from './tcp/tcp-connection.ts';

// Network packets.
export type { Segment } from './tcp/segment.ts';
export { FIRST_EPHEMERAL_PORT } from './tcp/tcp-stack.ts';
export type { Datagram } from './udp/udp-stack.ts';

// Source locations in stack traces and errors.
export {
  currentCalls,
  currentStack,
  identifyCaller,
  inOneLine,
  lineOfCall,
  locateCall,
  locateCaller,
  locateError,
  locateOwnError,
  ownerOfCall,
  messageOfError,
  partsOfError,
  placeOfCall,
  placeInStack,
  stackUnlessSkipped,
  withProgramFrames,
} from './source-positions.ts';
export { keepSourceMaps } from './loader/compile-module.ts';
export { trackStops } from './loader/stopping-modules.ts';
export { adviseErrorListener, emitterOfError } from './node-internals/error-events.ts';
export { isOfPromiseHooks, isOfWritableStreams } from './node-internals/ticks.ts';
export {
  digestOf,
  findCache,
  findHome,
  ignoringErrors,
  markUsed,
  removeLeastUsed,
  storeInCache,
} from './cache-directory.ts';
