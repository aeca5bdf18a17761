/** Randomly chooses which workload steps run, when, and on which client. */
import { MILLISECOND, SECOND, type Micros, type RandomStream } from '@barksim/sim-core';
import type { PlannedStep } from './planned-steps.ts';

export interface WorkloadShape {
  readonly names: readonly string[];
  readonly maxClients: number;
  readonly maxSteps: number;
  /** The longest pause between steps, or undefined to use the default. */
  readonly maxPauseMicros: Micros | undefined;
  readonly startMicros: Micros;
  /** How long each step takes without faults, if known. */
  readonly stepMicros: Readonly<Record<string, Micros>>;
}

/** How long and how busy the workload must be for a run's faults to have an effect. */
export interface FaultNeeds {
  /** The system's timeouts. Many faults last about as long as one of them. */
  readonly timeouts: readonly Micros[];
  /**
   * `long` uses the longest pauses, to leave room for long faults. `busy` uses the maximum number of clients and steps,
   * with short pauses. `spread` also uses the maximum, but spreads the steps over about `minMicros`.
   */
  readonly load: 'usual' | 'long' | 'busy' | 'spread';
  /** Roughly the longest workload that is still cheap to simulate. It limits how far pauses are lengthened. */
  readonly affordableMicros?: Micros;
  /** The minimum length of the period in which faults are injected, even if the workload's steps finish sooner. */
  readonly minMicros?: Micros;
  /** The source locations of timers that fire too late for the run's faults to affect them. */
  readonly unreachedTimers?: readonly string[];
}

const DEFAULT_PAUSE_MICROS: Micros = SECOND;
const BUSY_PAUSE_MICROS: Micros = 400 * MILLISECOND;
const MAX_PAUSE_MICROS: Micros = 15 * SECOND;
/** The probability, in ppm, that a run's pauses between steps are lengthened so that a timeout can expire. */
const STRETCHED_PPM = 250_000;
/** Probability that a step starts while the previous one is in progress. */
const OVERLAP_PPM = 400_000;
/** Probability that an overlapping step repeats the previous one. Most races are between calls to the same code. */
const SAME_STEP_PPM = 500_000;
/** Each step gets one of these weights at random, so that every run favors different steps. */
const WEIGHTS = [1, 1, 2, 4];

/**
 * Plans a run's steps. `needs` is undefined for the run without faults, which starts and ends by running every step
 * once, in order. Steps don't overlap in that run, so each response can be attributed to one step.
 */
export function drawSteps(random: RandomStream, shape: WorkloadShape, needs?: FaultNeeds): PlannedStep[] {
  const { names, maxClients, maxSteps, stepMicros } = shape;
  if (names.length === 0) return [];
  const isFull = needs?.load === 'busy' || needs?.load === 'spread';
  const drawCount = (least: number, most: number): number => (isFull ? most : random.int(least, most));
  const clientCount = needs === undefined ? 1 : Math.max(drawCount(1, maxClients), drawCount(1, maxClients));
  const pauseCount = maxSteps * (clientCount === 1 ? 1 : 1 - OVERLAP_PPM / 1_000_000);
  const maxPauseMicros = shape.maxPauseMicros ?? fitMaxPause(drawMaxPause(random, needs), pauseCount, needs);
  const weighted = names.flatMap((name) => Array.from({ length: random.pick(WEIGHTS) }, () => name));
  const steps: PlannedStep[] = [];
  const add = (name: string, client: number, afterMicros: Micros): void => {
    const atMicros = steps.length === 0 ? shape.startMicros + MILLISECOND : steps.at(-1)!.atMicros + afterMicros;
    steps.push({ name, number: steps.length + 1, client, atMicros, seed: random.int(0, 999_999) });
  };
  const lengthOfLast = (): Micros => stepMicros[steps.at(-1)?.name ?? ''] ?? 0;
  const addAlone = (name: string): void =>
    add(name, random.int(1, clientCount), lengthOfLast() + random.int(0, random.int(0, maxPauseMicros)));
  const required = needs === undefined ? names : [];

  required.forEach(addAlone);
  for (let left = drawCount(Math.ceil(maxSteps / 2), maxSteps) - 2 * required.length; left > 0; left -= 1) {
    const before = steps.at(-1);
    const name = random.pick(weighted);
    if (before === undefined || clientCount === 1 || !random.chance(OVERLAP_PPM)) addAlone(name);
    else {
      const afterMicros = random.pick([0, random.int(0, 2 * MILLISECOND), random.int(0, lengthOfLast())]);
      add(random.chance(SAME_STEP_PPM) ? before.name : name, (before.client % clientCount) + 1, afterMicros);
    }
  }
  required.forEach(addAlone);
  return steps;
}

/** Picks the longest pause. Faults end with the workload, so only a long workload lets them outlast a timeout. */
function drawMaxPause(random: RandomStream, needs: FaultNeeds | undefined): Micros {
  const { timeouts = [], load = 'usual' } = needs ?? {};
  if (load !== 'usual') return load === 'long' ? MAX_PAUSE_MICROS : BUSY_PAUSE_MICROS;
  if (timeouts.length === 0 || !random.chance(STRETCHED_PPM)) return DEFAULT_PAUSE_MICROS;
  return Math.min(Math.max(random.pick(timeouts), DEFAULT_PAUSE_MICROS), MAX_PAUSE_MICROS);
}

/** Adjusts the longest pause to fit the workload's target length. The mean pause is a quarter of the longest. */
function fitMaxPause(drawnMicros: Micros, pauseCount: number, needs: FaultNeeds | undefined): Micros {
  const { load, minMicros = 0, affordableMicros = Infinity } = needs ?? {};
  const toFill = (totalMicros: Micros): Micros => Math.ceil((4 * totalMicros) / pauseCount);
  if (load === 'spread') return toFill(minMicros);
  return Math.min(drawnMicros, Math.max(DEFAULT_PAUSE_MICROS, toFill(affordableMicros)));
}
