/** The names that most scenarios need. The entries in `entries/` have the others. All of them are public. */

// Scenarios
export { defineScenario } from './define-scenario.ts';
export type { ScenarioOptions } from './scenario-options.ts';
export type { Load } from './workload/draw-workload.ts';
export type { Attempt, Step, StepContext, TestContext, TestFunctions } from './workload/test-contract.ts';
export type { FaultOptions } from './faults.ts';
export { group, type GroupDetails, type NodeView } from './groups.ts';
export type { Fault, FaultKind, Scenario } from '@barksim/sim-core';

// Programs
export { program, type Node, type Program } from './program.ts';
export type { NodeId, OperationId, RandomStream, TimerId } from '@barksim/sim-core';

// Time
export type { Duration } from './duration.ts';
export { DAY, formatMicros, HOUR, MICROSECOND, MILLISECOND, MINUTE, SECOND, type Micros } from '@barksim/sim-core';

// Clients
export * from './clients/clients.ts';
export { createClient, type ClientOptions } from './clients/client-program.ts';

// Properties
export type { Check, Moment, Property } from './properties/property.ts';
export {
  linearizable,
  mutualExclusion,
  noLostWrites,
  progress,
  sequentiallyConsistent,
  serializable,
  uniqueResults,
} from './properties/history-properties.ts';
