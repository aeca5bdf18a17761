/**
 * A script is the part of a plan that the test process executes instead of the workload. It refers to requests that
 * steps send rather than containing them, so a failure file can't control what a real server receives.
 */
import { SECOND, type Counts, type Micros, type RuntimeProbe } from '@barksim/sim-core';
import { anything, count, fields, listOf, recordOf, text, trueOrFalse } from '@barksim/sim-core/schema';
import type { HttpRequest } from '../recorded-requests/exchange.ts';
import { PLANNED_STEP, type PlannedStep } from '../workload/planned-steps.ts';
import type { Noise } from './snapshots/compare.ts';
import type { SecretCell } from './snapshots/secret-cells.ts';
import type { Snapshot } from './snapshots/snapshot.ts';

/** How long to wait for a request's background work. */
export const SETTLE_MICROS: Micros = 3 * SECOND;
/** A difference only counts if it persists for this long, because a lease or a cleanup job might repair it. */
export const CONFIRM_MICROS: Micros = 64 * SECOND;

/** The name of the node in `Outcome.bodies`. */
export const BODIES = 'reply';

/** Identifies one request sent by a step. */
export interface Example {
  readonly step: PlannedStep;
  readonly method: string;
  /** How many requests with this method the step sends before this one. */
  readonly index: number;
  readonly route: string;
  /** The error status, if the request changes data despite failing, like a failed login that is counted. */
  readonly writingStatus?: number;
}

export interface Script {
  /** Variant 1 uses a different seed, date and id sequences, which reveals the generated fields. */
  readonly variant: 0 | 1;
  readonly shiftsIds: boolean;
  /** These steps run first, one after another. */
  readonly prefix: readonly PlannedStep[];
  /** The requests to send after the prefix. If absent, the run is a survey of the prefix. */
  readonly sending?: Sending;
  /** The serial outcomes to compare with. If absent, the run doesn't check its outcome. */
  readonly expected?: Expectation;
  /** Statistics from the search that found this script. The run adds them to its own. */
  readonly counts?: SerialRunCounts;
}

export interface Sending {
  /** In `fault` mode, the second request is a retry, sent only if the first was neither accepted nor refused. */
  readonly mode: 'serial' | 'race' | 'fault';
  readonly examples: readonly Example[];
  /**
   * Indexes into `examples`. There are more than two when pairs share a run. In that case, all examples except 0 act as
   * one side of the race, and are sent one after another unless `leadMicros` is 0.
   */
  readonly order: readonly number[];
  /** The second request starts after this time, and the state is read after twice this time. */
  readonly waitMicros: Micros;
  /** In a race, the second request starts after this time instead. */
  readonly leadMicros?: Micros;
  /** If set, the responses to these reads, and to the reads in the prefix, count as part of the state. */
  readonly reads?: readonly Example[];
}

/** Splits `Sending.order` into the requests that start first and the rest. */
export function sidesOf(order: readonly number[]): [first: number[], second: number[]] {
  const count = order.length > 2 && order[0] !== 0 ? order.length - 1 : 1;
  return [order.slice(0, count), order.slice(count)];
}

export interface Reply {
  /** An index into `examples`. */
  readonly example: number;
  /** The HTTP status code, or 0 if there was no complete response. */
  readonly status: number;
  /** Whether the response means that the request was applied: a success, or a refusal that matches `writingStatus`. */
  readonly isAccepted: boolean;
}

export interface Outcome {
  readonly replies: readonly Reply[];
  readonly state: Snapshot;
  readonly beforeRetry?: Snapshot;
  /** The successful response bodies, stored under the pseudo-node `BODIES`. */
  readonly bodies?: Snapshot;
}

export function snapshotsOf({ state, beforeRetry, bodies }: Outcome): Snapshot[] {
  return [state, beforeRetry, bodies].filter((each) => each !== undefined);
}

/** Returns the parts of a serial run that are stored in a plan, with `replace` applied to each snapshot. */
export function mapSnapshots({ replies, state, bodies }: Outcome, replace: (each: Snapshot) => Snapshot): Outcome {
  return { replies, state: replace(state), ...(bodies && { bodies: replace(bodies) }) };
}

export interface Expectation extends Omit<Noise, 'ignore'> {
  /** The outcomes of the serial runs. In a plan, credentials in them are masked. */
  readonly serial: readonly Outcome[];
  /** See `ScriptResult.routes`. */
  readonly routes?: readonly string[];
  /** Describes the schedule or fault for the report. If there are no serial runs, explains why instead. */
  readonly how: string;
}

/** A request that a step sent during a survey, the run that executes the steps one at a time. */
export interface SurveyedRequest extends Pick<Example, 'step' | 'method' | 'index'> {
  readonly origin: string;
  readonly request: HttpRequest;
  /** The HTTP status code, or 0 if there was no response. */
  readonly status: number;
  readonly isAccepted: boolean;
  readonly atMicros: Micros;
  /** The data when the request started. */
  readonly before: Snapshot;
  /** The data when the step's next request started, or `settled` if there wasn't one. */
  readonly after: Snapshot;
  /** The data after the step and its background work finished. */
  readonly settled: Snapshot;
}

/** Says why a script has no result. */
export interface ScriptProblem {
  readonly reason: string;
  /** The request that its step failed to send. */
  readonly unsent?: Example;
}

/** What the test process observed while executing a script. */
export interface ScriptResult extends Outcome {
  readonly surveyed: readonly SurveyedRequest[];
  /** When the first request after `Script.prefix` started, and how long it took. */
  readonly startMicros: Micros;
  readonly firstMicros: Micros;
  /** When the first request finished. In a shared run, `firstMicros` also covers the requests that follow it. */
  readonly firstReplyMicros?: Micros | undefined;
  /** When the last snapshot was read. */
  readonly endMicros: Micros;
  /** The routes that the examples' steps actually requested. */
  readonly routes: readonly string[];
  /** The data before the prefix. Only set for surveys and serial runs. */
  readonly initial?: Snapshot;
  /** The data after an idle period following `state`. Only set for surveys. */
  readonly afterIdling?: Snapshot;
  /** The values that contain credentials. Only set for serial runs. */
  readonly secrets?: readonly SecretCell[];
}

export interface ScriptProbe extends RuntimeProbe {
  /** Only set while a trial is searching for a failing run. */
  watchScript?(result: ScriptResult | ScriptProblem): void;
}

/** Statistics about trials. Non-additive facts are stored as keys, so that counts can be summed across seeds. */
export interface SerialRunCounts {
  /** The number of planned trials of each kind, stored as a key: `{ pairs: { 12: 1 } }` means 12 pairs. */
  readonly planned?: Readonly<Record<string, Counts>>;
  readonly tried?: number;
  /** The trials that compared data, by kind. */
  readonly compared?: Counts;
  /** The pairs whose second request is only sent after the reply to the first. */
  readonly dependent?: number;
  /** The generated fields that aren't keys or foreign keys. */
  readonly generated?: Counts;
  /** The entries of `ignore` that match nothing in the survey. */
  readonly unusedIgnores?: Counts;
  /** The reasons why each untested route wasn't tested. */
  readonly problems?: Readonly<Record<string, Counts>>;
  /** The reason why there are no trials. */
  readonly withoutTrials?: Counts;
}

declare global {
  namespace Barksim {
    interface PlanFields {
      /** Only set in runs started by the `serialRuns` option. */
      readonly script?: Script;
    }
    interface Counts {
      /** Only set for trials. */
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
        unusedIgnores: counts,
        problems: recordOf(counts),
        withoutTrials: counts,
      },
    ),
  },
);
