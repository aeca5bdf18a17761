/** For the packages that add kinds of nodes. Not public. */
export { checkOptionNamesWith } from './check-options.ts';
export type { CheckList } from './checks/check.ts';
export type { EndRule, RuleFacts } from './checks/end-rules.ts';
export { checkOf } from './checks/property-checks.ts';
export type { RunRules } from './checks/property.ts';
export { outlineOf } from './define-scenario.ts';
export type { Cluster } from './groups.ts';
export { toMicros } from './duration.ts';
export type { MovedOptions } from './moved-options.ts';
export type { Driver, ExtendedScenario, ExtendingProgram, NamedSubject, ScenarioExtension } from './extension.ts';
export type { FaultPlan, FaultSteering } from './faults.ts';
export { LONG_PATIENCE_MICROS } from './recovery.ts';
export { forward, Rehearsal, type RehearsalSetup } from './rehearsal.ts';
export type { AimOptions } from './swarm/aim-at-calls.ts';
export { onNodesWith } from './swarm/draw-swarm-faults.ts';
export type { FaultTargets } from './swarm/fault-targets.ts';
export type { ActivityProfile, RehearsedCall } from './swarm/profile.ts';
export { moveFaults } from './simplifications.ts';
