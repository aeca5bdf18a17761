/** The interfaces through which scenario options, protocol kits (such as `raftKit`) and services tune random faults. */
import type { FaultKind, Micros, NodeId } from '@barksim/sim-core';
import type { TriggerMoment, TriggerOptions } from './draw-triggers.ts';
import type { FaultTargets } from './fault-targets.ts';
import type { DrawableKind } from './kinds/generator.ts';
import type { ActivityProfile } from './profile.ts';
import type { Situation } from './situations.ts';
import type { TargetingOptions } from './targeted-faults.ts';

/** The parts of the `faults` option that affect random faults. See `FaultPlan` for what each member means. */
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

/** Hints from the `services` package about which faults are worth injecting into processes and real servers. */
export interface FaultSteering {
  /** See `TargetingOptions.proxyCodes`. */
  readonly proxyCodes: readonly number[];
  /** Whether to pick this fault kind at random when the scenario doesn't list its own kinds. */
  isInSwarms(kind: FaultKind, targets: FaultTargets): boolean;
  describeBlackBoxes(): BlackBoxes;
}

/** Protocol-specific fault settings: the events that should trigger faults, and scripted fault combinations. */
export interface KnownProtocol extends TriggerOptions {
  readonly situations: readonly Situation<undefined>[];
}

/** Hints for when to inject faults if barksim doesn't know a program's protocol and can only watch its I/O. */
export interface BlackBoxes extends Pick<TriggerOptions, 'moments' | 'progress'> {
  /** Less common events that can trigger a fault. Each run uses only a few of them. */
  readonly rareMoments: readonly TriggerMoment[];
  /** Estimates of the program's election timeout. */
  readonly timeouts: readonly Micros[];
  /** The minimum fault-free time before a trigger may crash or kill a node. */
  readonly minUptimeMicros: Micros;
}
