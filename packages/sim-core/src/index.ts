/** The main entry point, for writing, running and inspecting scenarios. The engine is exported from `internal.ts`. */

export * from './values/counts.ts';
export * from './values/json.ts';
export * from './values/time.ts';
export type * from './contract/node-contract.ts';
export type * from './values/ids.ts';
export type * from './disk/disk.ts';
export type * from './contract/runtime-probe.ts';
export * from './contract/node-kind.ts';
export type * from './guards/realm.ts';
export type * from './engine/world-spec.ts';
export type { DiskOptions } from './disk/sim-disk.ts';
export { describeSurvivors, SURVIVORS, type Survivors } from './values/survivors.ts';
export type { DurableView } from './disk/durable-image.ts';
export type * from './trace/trace-line.ts';
export { IDLE_LIMITS } from './faults/kinds/connections.ts';
export { LATEST_START_MILLIS, maxSetbackAt } from './faults/kinds/clocks.ts';
export * from './contract/wrap-host.ts';
export * from './values/payload.ts';
export * from './run/scenario.ts';
export type * from './run/run.ts';
export type * from './contract/narrator.ts';
export type * from './trace/call-records.ts';
export * from './trace/facts.ts';
export { describeCallFault, precedesBoot } from './engine/faults/call-interceptor.ts';
export { NO_EXCEPTION, runSeed } from './run/run-seed.ts';
export { NO_RUNAWAY } from './engine/runaway.ts';
export { callFromEventLoop } from './guards/event-loop.ts';
export { listenToHeartbeat, type Heartbeat } from './engine/heartbeat.ts';
export { allowsOvertime, learnAndDraw, usualEndMicros } from './run/build-world.ts';
export { ContractError, ScenarioError, UnreadableStateError } from './validation/contract-error.ts';
export { callOptions, checkArguments, listCallers, rememberCaller } from './guards/call-site.ts';
export { didYouMean } from './validation/did-you-mean.ts';
export { checkName } from './validation/option-names.ts';
export { DiskError, type DiskOperation } from './disk/disk-error.ts';
export * from './network/network-options.ts';
export type { DelayShape } from './random/delay.ts';

// Properties
export type * from './properties/observer.ts';
export { readAlways, readCheckResult, runCheck, type CheckResult } from './properties/check-result.ts';
export * from './properties/findings.ts';
export * from './properties/harm.ts';
export * from './properties/rules.ts';
export type * from './properties/obligation.ts';
export {
  activityOfGroups,
  isEmptyRun,
  addCounts,
  CountSum,
  describeOutcomes,
  totalActivity,
  NOTHING_TESTED,
  refusalAt,
  refusedPortOf,
  type Counts,
  type NodeActivity,
  type Tested,
} from './properties/tested.ts';
export type { DataAccess, History, HistoryUse, OperationRecord } from './history/history.ts';
export type { LivenessCore, LivenessDemand } from './properties/liveness.ts';
export { findStarvation } from './failure/find-starvation.ts';
export type { NodeCycle, Starvation, UndeliveredMessages } from './starvation/starvation.ts';

// Faults
export * from './faults/fault.ts';
export type { FaultDefinition } from './faults/fault-definition.ts';
export {
  NODES_FIELD,
  TARGET_FIELDS,
  type AnyFault,
  type FaultField,
  type FaultWindow,
  type FieldType,
  type Target,
} from './values/fault-data.ts';
export type { ProgramFaultKind } from './faults/program-faults.ts';
export { USUAL_GRACE } from './faults/kinds/deploy.ts';
export { ORIGINAL_VERSION } from './engine/world-spec.ts';
export { canAffect, stopsCaller, type Call, type CallAction, type Interference } from './values/calls.ts';
export type { CallFault } from './engine/faults/call-interceptor.ts';
export type { FaultBudget } from './engine/faults/fault-budget.ts';
export type { ImpairmentLimit } from './engine/faults/impairment-limit.ts';

// Triggers and rounds
export { ROUND_KINDS, type Rounds, type RoundScope } from './engine/faults/rounds.ts';
export { watchChanges } from './engine/faults/trigger-moments.ts';
export { TRIGGER_CHECK, type TriggerOf } from './engine/faults/trigger.ts';

// Interventions
export { namesIn, type Intervention } from './interventions/intervention.ts';

// Determinism
export { SeededStreams, type RandomStreams } from './random/seeded-streams.ts';
export { shuffled } from './random/shuffled.ts';
export { Stream, type RandomStream } from './random/stream.ts';
export { digest } from './fingerprint/digest.ts';
export { checkPlainData, containerOf, copyData, copyDataAndBytes } from './plain-data/plain-data.ts';
export { parseTaggedJson, toTaggedJson, type Tagged } from './plain-data/tagged-json.ts';
export { setTraps, trapModules } from './guards/traps.ts';

// Credentials
export { STREAM_PIECES } from './trace/secrets.ts';

// Captures of real clusters
export { CAPTURE_FORMAT, type CapturedBoot, type CaptureHeader } from './capture/capture.ts';
export { captureProgram } from './capture/capture-program.ts';
export * from './capture/merge-captures.ts';
export { FOLLOWS_CAPTURE } from './capture/replay-world.ts';

// Failures
export { ENGINE_VERSION } from './failure/engine-version.ts';
export * from './failure/failure.ts';
export * from './failure/failure-format.ts';
export { toPlainJson } from './failure/plain-json.ts';
export type * from './failure/story.ts';

// Inspecting a run
export { kindOfLine, readLogRecord } from './trace/log-records.ts';
export { EVENT_KINDS } from './trace/tracer.ts';
export * from './timeline/timeline.ts';
export { DivergenceError } from './timeline/repetition.ts';
export * from './timeline/event-trail.ts';
export type { Cause } from './timeline/causes.ts';
export type { StateChange } from './engine/handlers/immer-runner.ts';
