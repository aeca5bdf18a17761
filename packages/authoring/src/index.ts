// Nodes
export { program, type Node, type Program } from './program.ts';
export { group, type Group, type GroupDetails, type GroupProgram, type Groups, type NodeView } from './groups.ts';

// Scenarios
export { defineScenario, type ProveOptions, type ScenarioOptions } from './define-scenario.ts';
export type { Duration } from './duration.ts';
export type { FaultChoice, FaultLimits, FaultOptions } from './faults.ts';

// Clients
export * from './clients/clients.ts';
export { createClient } from './clients/client-program.ts';
export type {
  Answer,
  ClientRequest,
  ClientOptions,
  ClientState,
  LastOperation,
  Workload,
} from './clients/client-program.ts';

// Properties
export type { Check, Finding, Moment, Property, RunFacts, RunRules } from './properties/property.ts';
export {
  linearizable,
  mutualExclusion,
  noLostWrites,
  progress,
  contradictionOf,
  sequentiallyConsistent,
  serializable,
  uniqueResults,
} from './properties/history-properties.ts';

// The swarm, for scenarios that draw their faults themselves
export {
  drawnKinds,
  drawSwarmFaults,
  type DrawDefault,
  type DrawFaults,
  type SwarmException,
  type SwarmExceptions,
  type SwarmOptions,
} from './swarm/draw-swarm-faults.ts';
export { fewerThanReplicas, minorityOf, noneOf } from './swarm/survivable-budget.ts';
export { lastFaultEndMicros } from './simplifications.ts';
