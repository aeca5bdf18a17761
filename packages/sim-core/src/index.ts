/** The main entry: writing scenarios, running them, and going through their runs. `internal.ts` adds the engine. */
export * from './time.ts';
export type * from './node-contract.ts';
export * from './node-kind.ts';
export { IDLE_LIMITS } from './faults/kinds/idle-drop.ts';
export { LATEST_START_MILLIS } from './faults/kinds/start-date.ts';
export * from './wrap-host.ts';
export * from './payload.ts';
export * from './scenario.ts';
export type * from './run.ts';
export type * from './narrator.ts';
export type * from './trace/call-records.ts';
export { NO_EXCEPTION, runSeed } from './run-seed.ts';
export { NO_RUNAWAY } from './engine/runaway.ts';
export { callFromEventLoop } from './engine/event-loop.ts';
export { listenToHeartbeat, type Heartbeat } from './engine/heartbeat.ts';
export { allowsOvertime, NO_FAULTS, usualEndMicros } from './engine/build-world.ts';
export { ContractError, ScenarioError } from './engine/contract-error.ts';
export { callOptions, checkArguments, listCallers, rememberCaller } from './engine/call-site.ts';
export { checkMicros, checkPpm } from './engine/check-options.ts';
export { didYouMean, similarNames } from './did-you-mean.ts';
export { checkName, checkOptionNames, type OptionNames } from './option-names.ts';
export { DiskError, type DiskErrorCode, type DiskOperation } from './disk/disk-error.ts';
export * from './network/network-options.ts';
export { checkLinkOptions } from './network/check-link-options.ts';

// Properties
export type * from './properties/observer.ts';
export { readAlways, readCheckResult, runCheck, type CheckResult } from './properties/check-result.ts';
export * from './properties/findings.ts';
export * from './properties/rules.ts';
export {
  addCounts,
  NOTHING_TESTED,
  type CodeCoverage,
  type Counts,
  type NodeActivity,
  type StepActivity,
  type Tested,
} from './properties/tested.ts';
export type { History, OperationRecord, Outcome } from './history/history.ts';
export type { LivenessCore, LivenessDemand, LivenessPhase } from './liveness/liveness.ts';
export type { NodeCycle, Starvation, UndeliveredMessages, UnfiredTimer } from './liveness/starvation.ts';

// Faults
export { FAULT_DEFINITIONS, FAULT_KINDS, findFaultDefinition, type Fault, type FaultKind } from './faults/fault.ts';
export type {
  FaultDefinition,
  FaultFamily,
  FaultField,
  FaultFrequency,
  FieldType,
  Target,
} from './faults/fault-definition.ts';
export { hasFeature, shuffled, type FaultDrawing, type SwarmCluster } from './faults/fault-drawing.ts';
export {
  canAffect,
  stopsCaller,
  type Call,
  type CallAction,
  type CallMedium,
  type Interference,
  CALL_RATE_WINDOW,
} from './faults/calls.ts';
export type { CallFault } from './faults/kinds/call-fault.ts';
export { targetsOf } from './faults/check-fault.ts';
export type { DamageLimit, FaultBudget } from './faults/fault-budget.ts';
export type { ImpairmentLimit } from './faults/impairment-limit.ts';
export { faultProblem } from './faults/fault-shape.ts';
export { CRASH_POINTS, type CrashPoint } from './engine/crash-points.ts';

// Interventions
export {
  interventionProblem,
  namesIn,
  type Intervention,
  type InterventionName,
} from './interventions/intervention.ts';

// Determinism
export { SeededStreams, type RandomStreams } from './random/seeded-streams.ts';
export { Stream } from './random/stream.ts';
export { digest } from './fingerprint/digest.ts';
export { deepFreeze } from './fingerprint/deep-freeze.ts';
export { checkPlainData, containerOf, copyData } from './plain-data.ts';
export { parseTaggedJson, toTaggedJson, type Tagged } from './tagged-json.ts';
export { setTraps, trapModules } from './engine/traps.ts';

// Credentials
export { isSecretColumn, maskText, maskVariable, STREAM_PIECES } from './trace/secrets.ts';

// Recordings of real clusters
export * from './recording/recording.ts';
export * from './recording/record-program.ts';
export * from './recording/merge-recordings.ts';
export { FOLLOWS_RECORDING } from './recording/replay-world.ts';

// Failures
export * from './failure/failure.ts';
export * from './failure/failure-format.ts';
export { toPlainJson } from './failure/plain-json.ts';
export type * from './failure/story.ts';

// Going through a run
export { readLogRecord } from './trace/log-records.ts';
export { shownBytes } from './trace/shown-bytes.ts';
export { EVENT_KINDS } from './trace/tracer.ts';
export * from './timeline/timeline.ts';
export * from './timeline/event-trail.ts';
export type { Cause } from './timeline/causes.ts';
export type { Patch, StateChange } from './engine/immer-runner.ts';
