/** For scenarios that draw their own faults, networks, disks and clocks. */

// Faults
export { CRASH_POINTS, FAULT_KINDS, findFaultDefinition, targetsOf } from '@barksim/sim-core';
export type { CrashPoint, Plan, RandomStreams, Simplification, Target } from '@barksim/sim-core';
export type { FaultChoice, FaultLimits } from '../faults.ts';
export { lastFaultEndMicros } from '../simplifications.ts';

// The swarm
export { shuffled, type FaultDrawing } from '@barksim/sim-core';
export * from '../swarm/draw-swarm-faults.ts';

// Budgets
export type { DamageLimit, FaultBudget } from '@barksim/sim-core';
export { fewerThanReplicas, minorityOf, noneOf } from '../swarm/survivable-budget.ts';

// Liveness phases
export type { LivenessCore, LivenessDemand, LivenessPhase } from '@barksim/sim-core';

// Networks, disks, clocks and load
export { QUIET_LINK } from '@barksim/sim-core';
export type {
  CapacityOptions,
  DelayShape,
  DiskOptions,
  LinkOptions,
  NetworkOptions,
  NodeClockOptions,
} from '@barksim/sim-core';

// Until all built-in scenarios use defineScenario
export { ContractError } from '@barksim/sim-core';
export type { NodeSpec, PlantedBug, ProgramVersion, WorldSpec } from '@barksim/sim-core';
