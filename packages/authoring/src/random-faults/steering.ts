/** What a scenario and its extension declare about their random faults. `draw-run-faults.ts` does the rest. */
import type { FaultKind, Micros, NodeId } from '@barksim/sim-core';
import type { TriggerMoment, TriggerOptions } from './draw-triggers.ts';
import type { FaultTargets } from './fault-targets.ts';
import type { DrawableKind } from './kinds/generator.ts';
import type { ActivityProfile } from './profile.ts';
import type { Situation } from './situations.ts';
import type { TargetingOptions } from './targeted-faults.ts';

/** The option `faults`, as far as random faults depend on it. `FaultPlan` implements it, and describes each member. */
export interface AllowedFaults {
  readonly definitions: readonly DrawableKind[];
  readonly steering: FaultSteering | undefined;
  readonly isDefault: boolean;
  readonly namesKinds: boolean;
  readonly limitsImpairment: boolean;
  draws(kind: FaultKind): boolean;
  excludes(kind: FaultKind): boolean;
  allowsInKit(kind: FaultKind): boolean;
  mostDamaged(servers: readonly NodeId[]): number;
  timeoutsOf(profile: Pick<ActivityProfile, 'timeouts'>): readonly Micros[];
  decisiveMicros(targets: FaultTargets, profile: ActivityProfile): readonly Micros[];
}

export type RunTargets = FaultTargets & TargetingOptions;

/** What only an extension knows about its nodes. */
export interface FaultSteering {
  /** See `TargetingOptions.proxyCodes`. */
  readonly proxyCodes: readonly number[];
  /** Whether the swarms of the default faults have this kind. */
  isInSwarms(kind: FaultKind, targets: FaultTargets): boolean;
  describeBlackBoxes(): BlackBoxes;
}

/** What a kit knows about its protocol: the moments worth targeting, and its scripted situations. */
export interface KnownProtocol extends TriggerOptions {
  readonly situations: readonly Situation<undefined>[];
}

/** What can be seen of programs whose protocol is unknown. */
export interface BlackBoxes extends Pick<TriggerOptions, 'moments' | 'progress'> {
  /** More moments, of which each run gets only a few. */
  readonly rareMoments: readonly TriggerMoment[];
  /** Candidates for the election timeout. */
  readonly timeouts: readonly Micros[];
  /** The least time without faults before a trigger stops a node. */
  readonly minUptimeMicros: Micros;
}
