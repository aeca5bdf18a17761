/** For scenarios that draw their own faults, networks, disks and clocks. */

// Faults
export { CRASH_POINTS, FAULT_KINDS, findFaultDefinition, targetsOf } from '@barksim/sim-core';
export type { CrashPoint, Plan, RandomStreams, Simplification, Target } from '@barksim/sim-core';
export type { FaultChoice, FaultLimits } from '../faults.ts';
export type { Role } from '../node-view.ts';
export type { DrawnRun } from '../faults.ts';

// Shrinking
export { lastFaultEndMicros, simplifySettings, startFaultsEarlier, type SettingsChange } from '../simplifications.ts';

// Known bugs
export type { KnownBug } from '../known-bugs.ts';
export type { PlantedBug } from '@barksim/sim-core';

// The swarm
export { shuffled, type FaultDrawing } from '@barksim/sim-core';
export * from '../swarm/draw-swarm-faults.ts';

// Budgets
export type { DamageLimit, FaultBudget } from '@barksim/sim-core';
export { fewerThanReplicas, minorityOf, noneOf } from '../swarm/survivable-budget.ts';

// Liveness phases
export type { LivenessOptions } from '../checks/liveness.ts';
export type { LivenessCore } from '@barksim/sim-core';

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
