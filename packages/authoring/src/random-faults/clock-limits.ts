/**
 * Keeps a run's random clock faults within the scenario's assumptions, even where they add up.
 *
 * Each node has an allowance for running ahead and one for running behind, and a fault never returns what it has used.
 * The limits therefore still hold after the shrinker has removed any of the faults.
 */
import {
  maxSetbackAt,
  MILLISECOND,
  SECOND,
  type Fault,
  type Micros,
  type NodeId,
  type RandomStream,
  type Target,
} from '@barksim/sim-core';
import type { FaultTargets } from './fault-targets.ts';
import { MAX_STEP_MICROS } from './kinds/clocks.ts';
import { allNodes, hasFeature } from './kinds/drawing.ts';

/** The bounds from a scenario's `faults.atMost`. Undefined if it doesn't declare one. */
export interface ClockLimits {
  readonly skewMicros: Micros | undefined;
  readonly driftPpm: number | undefined;
}

type Nodes = Pick<FaultTargets, 'nodeCount' | 'nodeKinds' | 'endMicros'>;
type StepFault = Extract<Fault, { kind: 'clock-step' }>;
type DriftFault = Extract<Fault, { kind: 'clock-drift' }>;

/** How much faster or slower chrony runs a clock to correct it, at most (`maxslewrate` in chrony.conf(5)). */
const CHRONY_SLEW_PPM = 83_333;
/** chrony accepts a time source that may be this far off (`maxdistance`). */
const CHRONY_DISTANCE_MICROS: Micros = 3 * SECOND;
const PPM = 1_000_000;

/** Returns the sizes of the largest clock faults. */
export function sizeClockFaults({ skewMicros, driftPpm }: ClockLimits, nodes: Nodes) {
  // A backward step delays stored deadlines even in a correct program, so it must be short enough to wait out.
  // Processes get minutes to recover.
  const thirdMicros = Math.ceil(nodes.endMicros / 3 / MILLISECOND) * MILLISECOND;
  const leastMicros = hasFeature(nodes, 'long-timeouts') ? CHRONY_DISTANCE_MICROS : 0;
  const usualStepMicros = Math.min(MAX_STEP_MICROS, Math.max(thirdMicros, leastMicros));
  return { maxDriftPpm: driftPpm ?? CHRONY_SLEW_PPM, maxStepMicros: skewMicros ?? usualStepMicros };
}

/** Shortens or removes the clock faults that would exceed the limits. `faults` must be sorted by start time. */
export function fitClockFaults(
  random: RandomStream,
  faults: readonly Fault[],
  limits: ClockLimits,
  nodes: Nodes,
): Fault[] {
  const clocks = new ClockAllowances(random, limits, nodes);
  return faults.flatMap((fault): Fault[] => {
    if (fault.kind === 'clock-step') return clocks.fitStep(fault);
    return fault.kind === 'clock-drift' ? clocks.fitDrift(fault) : [fault];
  });
}

class ClockAllowances {
  readonly #nodes: Nodes;
  readonly #limitsSkew: boolean;
  readonly #max: { readonly ahead: Micros; readonly behind: Micros };
  readonly #used: { ahead: Micros; behind: Micros; driftsUntil: Micros }[];

  constructor(random: RandomStream, limits: ClockLimits, nodes: Nodes) {
    const { maxStepMicros } = sizeClockFaults(limits, nodes);
    this.#nodes = nodes;
    this.#limitsSkew = limits.skewMicros !== undefined;
    // One clock may be ahead while another is behind, so the two directions share a declared bound.
    const ahead = this.#limitsSkew ? random.pick([0, Math.floor(maxStepMicros / 2), maxStepMicros]) : maxStepMicros;
    this.#max = { ahead, behind: this.#limitsSkew ? maxStepMicros - ahead : maxStepMicros };
    this.#used = allNodes(nodes).map(() => ({ ahead: 0, behind: 0, driftsUntil: 0 }));
  }

  fitStep(fault: StepFault): StepFault[] {
    const ids = this.#idsOf(fault.nodes);
    const startsAtZero = ids.some((id) => !hasFeature(this.#nodes, 'dates', id));
    const room = this.#findRoom(ids, startsAtZero ? maxSetbackAt(fault.at) : Infinity);
    const goesBack = room.ahead === 0 || (fault.stepMicros < 0 && room.behind > 0);
    const direction = goesBack ? 'behind' : 'ahead';
    const size = Math.min(Math.abs(fault.stepMicros), room[direction]);
    for (const id of ids) this.#used[id]![direction] += size;
    return size === 0 ? [] : [{ ...fault, stepMicros: goesBack ? -size : size }];
  }

  fitDrift(fault: DriftFault): DriftFault[] {
    const ids = this.#idsOf(fault.nodes);
    if (fault.driftPpm === 0 || ids.some((id) => this.#used[id]!.driftsUntil > fault.at)) return [];
    const until = fault.until!;
    for (const id of ids) this.#used[id]!.driftsUntil = until;
    if (!this.#limitsSkew) return [fault];
    const direction = fault.driftPpm < 0 ? 'behind' : 'ahead';
    const gainedMicros = Math.ceil(((until - fault.at) * Math.abs(fault.driftPpm)) / PPM);
    // A bound on skew says nothing about the rate of timers.
    if (gainedMicros > this.#findRoom(ids, Infinity)[direction]) return [{ ...fault, clock: 'monotonic' }];
    for (const id of ids) this.#used[id]![direction] += gainedMicros;
    return [fault];
  }

  /** Returns how much further all of these clocks may move in each direction. */
  #findRoom(ids: readonly NodeId[], maxBehind: Micros): { ahead: Micros; behind: Micros } {
    const used = ids.map((id) => this.#used[id]!);
    return {
      ahead: this.#max.ahead - Math.max(...used.map(({ ahead }) => ahead)),
      behind: Math.max(0, Math.min(this.#max.behind, maxBehind) - Math.max(...used.map(({ behind }) => behind))),
    };
  }

  /** A role such as `leader` could be any node. */
  #idsOf(targets: readonly Target[]): NodeId[] {
    return targets.every((target) => typeof target === 'number') ? [...new Set(targets)] : allNodes(this.#nodes);
  }
}
