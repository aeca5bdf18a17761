/** The interfaces through which protocol kits (such as `raftKit`) and services tune random faults. */
import type { FaultKind, Micros } from '@barksim/sim-core';
import type { TriggerMoment, TriggerOptions } from './draw-triggers.ts';
import type { FaultTargets } from './fault-targets.ts';
import type { Situation } from './situations.ts';

/** Hints from the `services` package about which faults are worth injecting into processes and real servers. */
export interface FaultSteering {
  /** See `TargetingOptions.proxyCodes`. */
  readonly proxyCodes: readonly number[];
  /** Whether to pick this fault kind at random when the scenario doesn't list its own kinds. */
  isInSwarms(kind: FaultKind, targets: FaultTargets): boolean;
  describeBlackBoxes(): BlackBoxes;
}

/** Protocol-specific fault settings: the events that should trigger faults, and scripted fault combinations. */
export interface KnownProtocol extends Required<TriggerOptions> {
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
