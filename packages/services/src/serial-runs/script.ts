/**
 * A script tells the test process which requests to send in one `serialRuns` run, and when. It identifies each request
 * by its workload step instead of storing it, so a failure file can't send arbitrary data to a real server.
 */
import { SECOND, type Counts, type Micros, type RuntimeProbe } from '@barksim/sim-core';
import { anything, count, fields, listOf, recordOf, text, trueOrFalse } from '@barksim/sim-core/schema';
import type { HttpRequest } from '../recorded-requests/exchange.ts';
import { PLANNED_STEP, type PlannedStep } from '../workload/planned-steps.ts';
import type { Noise } from './snapshots/compare.ts';
import { mapNames } from './snapshots/fields.ts';
import type { SecretCell } from './snapshots/secret-cells.ts';
import type { Snapshot } from './snapshots/snapshot.ts';

/** How long to wait for a request's background work. */
export const SETTLE_MICROS: Micros = 3 * SECOND;
/** Wrong data is only reported if it persists for this long, because a lease or a cleanup job might repair it. */
export const CONFIRM_MICROS: Micros = 64 * SECOND;

/** The placeholder node name under which response bodies are stored, so that they can be compared like tables. */
export const BODIES = 'reply';

/** Identifies one request sent by a workload step. */
export interface Example {
  readonly step: PlannedStep;
  readonly method: string;
  /** How many requests with this method the step sends before this one. */
  readonly index: number;
  /** The method and path, with any credentials masked. */
  readonly route: string;
  /** The error status, if the request fails but still changes data, like a bad login that increments a counter. */
  readonly writingStatus?: number;
}

export interface Script {
  /** Set to 1 to use a different seed, date and id range. Fields that then change are known to be generated. */
  readonly variant: 0 | 1;
  readonly shiftsIds: boolean;
  /** The workload steps that run first, one at a time, to create the data that the requests under test need. */
  readonly prefix: readonly PlannedStep[];
  /** The requests under test. If absent, the run just records how each step in `prefix` changes the data. */
  readonly sending?: Sending;
  /** The results of sending the same requests one at a time, to compare with. If absent, nothing is compared. */
  readonly expected?: Expectation;
  /** The original run's `serialRuns` statistics, stored so that a replay reports the same numbers. */
  readonly counts?: SerialRunCounts;
}

export interface Sending {
  /** How to send the requests. `fault` mode sends one request, and retries it only after a 5xx or a lost response. */
  readonly mode: 'serial' | 'race' | 'fault';
  readonly examples: readonly Example[];
  /**
   * The order in which to send the requests, as indexes into `examples`. If there are more than two, request 0 races
   * against all the others, which are sent one at a time, or all at once if `leadMicros` is 0.
   */
  readonly order: readonly number[];
  /** The second request starts after this time, and the state is read after twice this time. */
  readonly waitMicros: Micros;
  /** In a race, the first request's head start over the second. Default: `waitMicros`. */
  readonly leadMicros?: Micros;
  /** Read requests whose responses are compared as if they were stored data. Used if there is no database to read. */
  readonly reads?: readonly Example[];
}

/** Splits `Sending.order` into the requests that start first and the rest. */
export function sidesOf(order: readonly number[]): [first: number[], second: number[]] {
  const count = order.length > 2 && order[0] !== 0 ? order.length - 1 : 1;
  return [order.slice(0, count), order.slice(count)];
}

export interface Reply {
  /** The request that this responds to, as an index into `Sending.examples`. */
  readonly example: number;
  /** The HTTP status code, or 0 if there was no complete response. */
  readonly status: number;
  /** Whether the request took effect: it succeeded, or it failed with a status that is known to change data. */
  readonly isAccepted: boolean;
}

export interface Outcome {
  readonly replies: readonly Reply[];
  readonly state: Snapshot;
  readonly beforeRetry?: Snapshot;
  /** The successful response bodies, stored as if they were the data of a node named by the `BODIES` constant. */
  readonly bodies?: Snapshot;
}

export function snapshotsOf({ state, beforeRetry, bodies }: Outcome): Snapshot[] {
  return [state, beforeRetry, bodies].filter((each) => each !== undefined);
}

/**
 * Masks or restores the credentials in an expectation, by applying `replace` to each snapshot and `rename` to each
 * table and field name. Keeps only the parts of the serial runs that are stored in a plan.
 */
export function mapExpectation(
  { serial, generated, times, ...rest }: Expectation,
  replace: (each: Snapshot) => Snapshot,
  rename: (name: string) => string,
): Expectation {
  const map = (each: Snapshot): Snapshot => mapNames(replace(each), rename);
  const outcomes = serial.map(({ replies, state, bodies }) => ({
    replies,
    state: map(state),
    ...(bodies && { bodies: map(bodies) }),
  }));
  return { serial: outcomes, generated: generated.map(rename), times: times.map(rename), ...rest };
}

export interface Expectation extends Noise {
  /** The outcomes of sending the requests one at a time. Credentials are masked when these are stored in a plan. */
  readonly serial: readonly Outcome[];
  /** The routes that were originally requested, used to detect on replay that the workload has changed. */
  readonly routes?: readonly string[];
  /**
   * Report text that says how the requests were interleaved, or which fault was injected. If `serial` is empty, it says
   * why instead.
   */
  readonly how: string;
}

/** A request that a step sent during a survey, the run that executes the steps one at a time. */
export interface SurveyedRequest extends Omit<Example, 'writingStatus'> {
  readonly origin: string;
  readonly request: HttpRequest;
  /** The HTTP status code, or 0 if there was no response. */
  readonly status: number;
  readonly isAccepted: boolean;
  readonly atMicros: Micros;
  /** The service's stored data when the request started. */
  readonly before: Snapshot;
  /** The stored data when the workload step's next request started. Same as `settled` if this was its last request. */
  readonly after: Snapshot;
  /** The stored data after the workload step and its background work finished. */
  readonly settled: Snapshot;
}

/** Explains why a run produced no data to compare. */
export class ScriptProblem extends Error {
  /** The request that a workload step was expected to send but didn't, if that is the reason. */
  readonly unsent: Example | undefined;

  constructor(reason: string, unsent?: Example) {
    super(reason);
    this.unsent = unsent;
  }
}

/** The responses, data snapshots and timings collected during one of the runs behind `serialRuns`. */
export interface ScriptResult extends Outcome {
  readonly surveyed: readonly SurveyedRequest[];
  /** When the first request in `Script.sending` was sent. `firstMicros` is how long it took. */
  readonly startMicros: Micros;
  readonly firstMicros: Micros;
  /** When the first request under test finished, or undefined if it never did. */
  readonly firstReplyMicros?: Micros | undefined;
  /** When the last snapshot was read. */
  readonly endMicros: Micros;
  /** The routes of the captured requests, such as `POST /orders`. */
  readonly routes: readonly string[];
  /** The data before any step ran. Not set for races or runs with a fault. */
  readonly initial?: Snapshot;
  /** The data after a final period without requests. Only set if `Script.sending` is absent. */
  readonly afterIdling?: Snapshot;
  /** The values, keys and table names that contain credentials. Only set for serial runs. */
  readonly secrets?: Readonly<Record<'cells' | 'names', readonly SecretCell[]>>;
}

export interface ScriptProbe extends RuntimeProbe {
  /** Passes a run's result back to the `serialRuns` code that started it. Not set when a saved plan is replayed. */
  watchScript?(result: ScriptResult | ScriptProblem): void;
}

/**
 * Statistics about trials, the races and faults that `serialRuns` tries. Results from different seeds are merged by
 * adding up all numbers, so a value that mustn't be added up is stored as an object key instead.
 */
export interface SerialRunCounts {
  /**
   * How many trials of each kind are planned: `{ pairs: { 12: 1 } }` means 12 pairs. The count is stored as an object
   * key, because values are added up when results from different seeds are merged.
   */
  readonly planned?: Readonly<Record<string, Counts>>;
  readonly tried?: number;
  /** How many races (`pairs`) and injected faults (`faults`) got as far as comparing data. */
  readonly compared?: Counts;
  /** The number of request pairs that can't race, because the second request needs the response to the first. */
  readonly dependent?: number;
  /** The fields that weren't compared because their values are generated. Keys and foreign keys aren't listed. */
  readonly generated?: Counts;
  /** For each route that couldn't be tested, the reasons why. */
  readonly problems?: Readonly<Record<string, Counts>>;
  /** Why `serialRuns` couldn't try any races or faults. Each key is a reason. */
  readonly withoutTrials?: Counts;
}

declare global {
  namespace Barksim {
    interface PlanFields {
      /** The requests to send instead of the workload. Only set in runs started by the `serialRuns` option. */
      readonly script?: Script;
    }
    interface Counts {
      /** Statistics from the `serialRuns` option. Only set for the runs that it starts to try a race or fault. */
      readonly serialRuns?: SerialRunCounts;
    }
  }
}

const counts = recordOf(count);
const examples = listOf(
  fields({ step: PLANNED_STEP, method: text, index: count, route: text }, { writingStatus: count }),
);
const snapshot = fields({ nodes: recordOf(recordOf(listOf(recordOf(anything)))), unreadable: recordOf(text) });
const span = fields({ fromMillis: count, untilMillis: count });
const outcome = fields(
  { replies: listOf(fields({ example: count, status: count, isAccepted: trueOrFalse })), state: snapshot },
  { bodies: snapshot },
);

/** Validates a `Script` read from a file. */
export const SCRIPT = fields(
  { variant: count, shiftsIds: trueOrFalse, prefix: listOf(PLANNED_STEP) },
  {
    sending: fields(
      { mode: text, examples, order: listOf(count), waitMicros: count },
      { leadMicros: count, reads: examples },
    ),
    expected: fields(
      { serial: listOf(outcome), generated: listOf(text), times: listOf(text), span, how: text },
      { routes: listOf(text) },
    ),
    counts: fields(
      {},
      {
        planned: recordOf(counts),
        tried: count,
        dependent: count,
        compared: counts,
        generated: counts,
        problems: recordOf(counts),
        withoutTrials: counts,
      },
    ),
  },
);
