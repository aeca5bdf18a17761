/** The part of a plan that the test process carries out. */
import type { Counts, Micros, WorkItem } from '@barksim/sim-core';
import { anything, count, fields, listOf, recordOf, text, trueOrFalse } from '@barksim/sim-core/schema';

/** The node that runs the setup, the workload and the final check of a scenario. */
export const TEST_NODE = 'test';

/** The work of the test process in a run. */
export interface Workload {
  /** The ports that must accept connections before the setup, by group or node. */
  readonly ports: Readonly<Record<string, readonly number[]>>;
  /** A client waits this long for a step. It then goes on, and the step stays in progress. */
  readonly stepLimitMicros: Micros;
  /** In the order of their times. */
  readonly steps: readonly PlannedStep[];
  /** When `httpKeyValue` writes to all members, just before a planned fault. In the order of their times. */
  readonly bursts?: readonly WorkItem[];
  /** Only with a lasting outage: the places of the long timers that fire too late for it. The run counts them. */
  readonly unreachedTimers?: readonly string[];
  /** By step: the numbers of the recorded requests that fail even without faults. The step does not pick them. */
  readonly unreplayed?: Readonly<Record<string, readonly number[]>>;
  /** Whether a step of a recording may send its write twice at once. */
  readonly overlapsRequests?: true;
  /**
   * Only for the profiling run: all times are delayed by as long as the start, the setup and the earlier steps have
   * taken.
   */
  readonly isSelfPaced?: true;
  /** Only for the run that wipes all nodes. Its faults start whatever the limits of the scenario are. */
  readonly isWiped?: true;
}

/** A call of a step. It does not depend on the other calls, so the shrinker can remove them. */
export interface PlannedStep {
  readonly name: string;
  /** Unique in the run. */
  readonly number: number;
  /** Counted from 1. A client runs one step at a time. */
  readonly client: number;
  /** The step starts later if its client is still busy. */
  readonly atMicros: Micros;
  /** Gives the random numbers of the step. */
  readonly seed: number;
  /** Only while a recording plays in its order: the number of the one request that the step sends. */
  readonly request?: number;
}

/** Returns the argument `id` of a step. */
export function idOfStep({ number }: PlannedStep): string {
  return `id${number}`;
}

/** The calls of one step. */
export interface StepActivity {
  /** `ok`, `unknown`, `skipped` if there was nothing to pick, or `refused` if a recorded request has not succeeded. */
  readonly outcomes?: Counts;
  /** The errors that have ended it as `unknown`, without their ids. */
  readonly errors?: Counts;

  // Only the seed `no-faults` has the other fields.

  /** The statuses that it has got, by route, such as `GET shop/orders/*`. */
  readonly responses?: Readonly<Record<string, Counts>>;
  /** Each is 1 if the step has ever sent anything, or has changed data, and else 0. */
  readonly effects?: { readonly sends: number; readonly changes: number };
  /** The routes on which it has succeeded. */
  readonly succeeded?: Counts;
  /** Its routes that never work, each with the start of `HttpState.gist` of its last reply. */
  readonly failing?: Readonly<Record<string, Counts>>;
  /** The routes that have stopped giving it a real answer. */
  readonly stalled?: Counts;
  /** Only for a recorded route of which no request succeeds: a sentence for each reason. */
  readonly unreplayed?: Counts;
}

declare global {
  namespace Barksim {
    interface PlanFields {
      /** Only for a scenario with `setup`, `workload` or `finalCheck`. */
      readonly workload?: Workload;
    }
    interface Counts {
      /** Number of tries of the final check in which the test has read something. Absent if there are none. */
      readonly finalCheckReads?: number;
      /** The steps of the workload, by name. Absent if none has run. */
      readonly steps?: Readonly<Record<string, StepActivity>>;
      /** For each route that the setup or a step requests: the number of runs in which the server knew it. May be 0. */
      readonly routes?: Readonly<Record<string, number>>;
      /** Only in the run without faults, if `writes/succeed` applies to a step: the groups that have a database. */
      readonly databases?: Readonly<Record<string, number>>;
      /** Only in the run without faults: the routes of the option `openApi` on which no request has succeeded. */
      readonly unexercised?: Readonly<Record<string, number>>;
    }
  }
}

export const PLANNED_STEP = fields(
  { name: text, number: count, client: count, atMicros: count, seed: count },
  { request: count },
);

/** Checks a `Workload` that comes from a file. */
export const PLANNED_WORKLOAD = fields(
  { ports: anything, stepLimitMicros: count, steps: listOf(PLANNED_STEP) },
  {
    bursts: listOf(fields({ atMicros: count })),
    unreachedTimers: listOf(text),
    unreplayed: recordOf(listOf(count)),
    overlapsRequests: trueOrFalse,
  },
);

/** Stands in `StepActivity.responses` for a request without a status. */
export const NO_REPLY = 'no reply';
