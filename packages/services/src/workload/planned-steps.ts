/** The part of a plan that the test process executes. */
import type { Counts, Micros, WorkItem } from '@barksim/sim-core';
import { anything, count, fields, integer, listOf, recordOf, text, trueOrFalse } from '@barksim/sim-core/schema';

/** The node that runs a scenario's setup, workload and final check. */
export const TEST_NODE = 'test';

/** The limit for `maxValueBytes`. Larger values would make runs too slow. */
export const MAX_VALUE_BYTES = 1_048_576;

/** The steps that the test process runs in one run, with their timing. */
export interface Workload {
  /** The ports that must accept connections before the setup, by group or node. */
  readonly ports: Readonly<Record<string, readonly number[]>>;
  /** How long a client waits for a step before moving on. The step itself keeps running. */
  readonly stepLimitMicros: Micros;
  /**
   * In a run with a fault at a node's first boot, the time by which that node has restarted. Only a setup that retries
   * its requests starts earlier.
   */
  readonly startDelayMicros?: Micros;
  /** The steps, in chronological order. */
  readonly steps: readonly PlannedStep[];
  /** When `httpKeyValue` sends a write to every cluster member: just before planned faults, earliest first. */
  readonly bursts?: readonly WorkItem[];
  /** The size up to which `httpKeyValue` pads this run's values. Absent if they stay short. */
  readonly valueBytes?: number;
  /** Whether every value has exactly that size, and travels in 64 KiB TCP segments. Only set in the fault-free run. */
  readonly hasFullValues?: boolean;
  /** In a run with a long outage, the source locations of timers that fire too late to be affected by it. */
  readonly unreachedTimers?: readonly string[];
  /** For each step, the numbers of the recorded requests that fail even without faults. The step skips them. */
  readonly unreplayed?: Readonly<Record<string, readonly number[]>>;
  /** Whether a recorded step is allowed to send two copies of a write concurrently. */
  readonly overlapsRequests?: true;
  /**
   * Set in the profiling run, which doesn't know yet how long anything takes. The time spent on startup, setup and
   * earlier steps is added to each step's planned start time.
   */
  readonly isSelfPaced?: true;
  /**
   * Set in the extra run that erases all data to see if the final check notices. That run ignores the limit on how many
   * nodes faults may damage.
   */
  readonly isWiped?: true;
}

/** One invocation of a step. Invocations are independent, so the shrinker can remove any of them. */
export interface PlannedStep {
  readonly name: string;
  /** A number that is unique within the run. */
  readonly number: number;
  /** The client's number, starting at 1. A client runs one step at a time. */
  readonly client: number;
  /** The planned start time. The step starts later if its client is still busy. */
  readonly atMicros: Micros;
  /** The seed for the step's `random` argument. */
  readonly seed: number;
  /** Which request from a HAR recording to send. Only set when the requests are replayed in their recorded order. */
  readonly request?: number;
}

/** Returns a step's `id` argument. */
export function idOfStep({ number }: PlannedStep): string {
  return `id${number}`;
}

/** Statistics for all invocations of one step. */
export interface StepActivity {
  /**
   * Counts of `ok`, `unknown`, `skipped` (`random.pick` got an empty list) and `refused` (a recorded request didn't
   * succeed when it was replayed).
   */
  readonly outcomes?: Counts;
  /** The errors behind the `unknown` outcomes, with ids removed. */
  readonly errors?: Counts;
  /** The errors that happened before any fault, with their addresses and source lines. */
  readonly unexplained?: Counts;

  // The remaining fields are only set in the `no-faults` run.

  /** The status codes that the step received, keyed by a route such as `GET shop/orders/*`. */
  readonly responses?: Readonly<Record<string, Counts>>;
  /** Whether the step ever sent anything, and whether it ever changed data, as 1 or 0. */
  readonly effects?: { readonly sends: number; readonly changes: number };
  /** The routes that the step called successfully. */
  readonly succeeded?: Counts;
  /** The step's routes that never work, each with an excerpt of its last response (`HttpState.gist`). */
  readonly failing?: Readonly<Record<string, Counts>>;
  /** The routes whose latest response was a temporary error, such as a 429 or 5xx. */
  readonly stalled?: Counts;
  /** Why a route's recorded requests couldn't be replayed, one reason per key. Only set if all of them failed. */
  readonly unreplayed?: Counts;
}

declare global {
  namespace Barksim {
    interface PlanFields {
      /** The planned steps. Only set for a scenario with `setup`, `workload` or `finalCheck`. */
      readonly workload?: Workload;
    }
    interface Counts {
      /** Number of final check attempts that read something. Absent if there were none. */
      readonly finalCheckReads?: number;
      /** Statistics for each workload step, keyed by name. Absent if no step ran. */
      readonly steps?: Readonly<Record<string, StepActivity>>;
      /** For each route that the setup or a step requests, the number of runs in which it existed (no 404 or 405). */
      readonly routes?: Readonly<Record<string, number>>;
      /** Maps each group with a database to 1. Only set in the fault-free run, if the `writes/succeed` rule is on. */
      readonly databases?: Readonly<Record<string, number>>;
      /** The `openApi` routes that had no successful request. Only set in the run without faults. */
      readonly unexercised?: Readonly<Record<string, number>>;
    }
  }
}

export const PLANNED_STEP = fields(
  { name: text, number: count, client: count, atMicros: count, seed: count },
  { request: count },
);

/** Validates a `Workload` read from a file. */
export const PLANNED_WORKLOAD = fields(
  { ports: anything, stepLimitMicros: count, steps: listOf(PLANNED_STEP) },
  {
    startDelayMicros: count,
    bursts: listOf(fields({ atMicros: count })),
    valueBytes: integer(0, MAX_VALUE_BYTES),
    hasFullValues: trueOrFalse,
    unreachedTimers: listOf(text),
    unreplayed: recordOf(listOf(count)),
    overlapsRequests: trueOrFalse,
    isSelfPaced: trueOrFalse,
  },
);

/** Used in `StepActivity.responses` in place of a status code when there was no response. */
export const NO_REPLY = 'no reply';
