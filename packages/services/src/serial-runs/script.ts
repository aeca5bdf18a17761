/**
 * The part of a plan that the test process carries out in place of the workload. A script selects the requests of steps.
 * It has none of their text, so a failure file cannot choose what a real server gets.
 */
import { SECOND, type Counts, type Micros, type RuntimeProbe } from '@barksim/sim-core';
import { anything, count, fields, listOf, recordOf, text, trueOrFalse } from '@barksim/sim-core/schema';
import type { HttpRequest } from '../recorded-requests/exchange.ts';
import { PLANNED_STEP, type PlannedStep } from '../workload/planned-steps.ts';
import type { Noise } from './snapshots/compare.ts';
import type { SecretCell } from './snapshots/secret-cells.ts';
import type { Snapshot } from './snapshots/snapshot.ts';

/** The background work of a request gets this much time. */
export const SETTLE_MICROS: Micros = 3 * SECOND;
/** A difference counts only if it lasts with this wait. A lease or a sweeper may repair it. */
export const CONFIRM_MICROS: Micros = 64 * SECOND;

/** The name of the node in `Outcome.bodies`. */
export const BODIES = 'reply';

/** One request of a step. */
export interface Example {
  readonly step: PlannedStep;
  readonly method: string;
  /** The number of earlier requests of the step with this method. */
  readonly index: number;
  readonly route: string;
  /** Set if the request changes data although its reply is no success, as a failed login that is counted. */
  readonly writingStatus?: number;
}

export interface Script {
  /** With 1, sequences have other values. */
  readonly variant: 0 | 1;
  readonly shiftsIds: boolean;
  /** These steps run first, one after another. */
  readonly prefix: readonly PlannedStep[];
  /** Without it, the run is a survey of the prefix. */
  readonly sending?: Sending;
  /** Without it, the run does not judge its outcome. */
  readonly expected?: Expectation;
  /** The counts of the search that has found this script. The run adds them to its own. */
  readonly counts?: SerialRunCounts;
}

export interface Sending {
  /** `fault` sends the second request only if the first has no result. */
  readonly mode: 'serial' | 'race' | 'fault';
  readonly examples: readonly Example[];
  /**
   * Positions in `examples`. If pairs share a run, there are more than two, and all but 0 take the place of one request.
   * They follow each other, unless `leadMicros` is 0.
   */
  readonly order: readonly number[];
  /** The second request starts after this time, and the state is read after twice this time. */
  readonly waitMicros: Micros;
  /** In a race, the second request starts after this time instead. */
  readonly leadMicros?: Micros;
  /** Set if the replies to reads count as state: to these, and to those of the prefix. */
  readonly reads?: readonly Example[];
}

/** Splits an order into the requests that start first, and the others. */
export function sidesOf(order: readonly number[]): [first: number[], second: number[]] {
  const count = order.length > 2 && order[0] !== 0 ? order.length - 1 : 1;
  return [order.slice(0, count), order.slice(count)];
}

export interface Reply {
  /** The position in `examples`. */
  readonly example: number;
  /** 0 without a complete reply. */
  readonly status: number;
  /** Whether the reply says that the request is applied: a success, or the `writingStatus` if that is a refusal. */
  readonly isAccepted: boolean;
}

export interface Outcome {
  readonly replies: readonly Reply[];
  readonly state: Snapshot;
  readonly beforeRetry?: Snapshot;
  /** The bodies of the accepted replies, as the node `BODIES`. */
  readonly bodies?: Snapshot;
}

export function snapshotsOf({ state, beforeRetry, bodies }: Outcome): Snapshot[] {
  return [state, beforeRetry, bodies].filter((each) => each !== undefined);
}

/** Returns what a plan keeps of a serial run, with each snapshot replaced. */
export function mapSnapshots({ replies, state, bodies }: Outcome, replace: (each: Snapshot) => Snapshot): Outcome {
  return { replies, state: replace(state), ...(bodies && { bodies: replace(bodies) }) };
}

export interface Expectation extends Omit<Noise, 'ignore'> {
  /** In a plan, their credentials are masked. */
  readonly serial: readonly Outcome[];
  /** As in `ScriptResult`. */
  readonly routes?: readonly string[];
  /** Describes the schedule or the fault, for the report. Without serial runs, says why there are none. */
  readonly how: string;
}

/** A request that a step has sent in a survey. */
export interface SurveyedRequest extends Pick<Example, 'step' | 'method' | 'index'> {
  readonly origin: string;
  readonly request: HttpRequest;
  /** 0 without a reply. */
  readonly status: number;
  readonly isAccepted: boolean;
  readonly atMicros: Micros;
  /** The data at its start. */
  readonly before: Snapshot;
  /** The data at the start of the next request of its step, or else `settled`. */
  readonly after: Snapshot;
  /** The data after its step and the background work. */
  readonly settled: Snapshot;
}

/** Says why a script has no result. */
export interface ScriptProblem {
  readonly reason: string;
  /** The example whose step has not sent it. */
  readonly unsent?: Example;
}

/** What the test process has seen. */
export interface ScriptResult extends Outcome {
  readonly surveyed: readonly SurveyedRequest[];
  /** When the first request after the prefix has started, and how long it has taken. */
  readonly startMicros: Micros;
  readonly firstMicros: Micros;
  /** When that request has ended. In a shared run, `firstMicros` also covers those that follow it. */
  readonly firstReplyMicros?: Micros | undefined;
  /** When the last snapshot was read. */
  readonly endMicros: Micros;
  /** The routes that the steps of the examples have really sent. */
  readonly routes: readonly string[];
  /** The data before the prefix. Only for a survey and a serial run. */
  readonly initial?: Snapshot;
  /** The data a while after `state`, without further requests. Only for a survey. */
  readonly afterIdling?: Snapshot;
  /** Only for a serial run. */
  readonly secrets?: readonly SecretCell[];
}

export interface ScriptProbe extends RuntimeProbe {
  /** Only set while a trial looks for a failing run. */
  watchScript?(result: ScriptResult | ScriptProblem): void;
}

/** Facts are keys, so that the counts of seeds add up. */
export interface SerialRunCounts {
  /** By kind (`pairs`, `faults`), and then by the number of all such trials. */
  readonly planned?: Readonly<Record<string, Counts>>;
  readonly tried?: number;
  /** The trials that have compared data, by kind. */
  readonly compared?: Counts;
  /** The pairs whose second request is only sent after the reply to the first. */
  readonly dependent?: number;
  /** The generated fields that are no references. */
  readonly generated?: Counts;
  /** The entries of `ignore` that match nothing in the survey. */
  readonly unusedIgnores?: Counts;
  /** By route, the reasons why it is not tested. */
  readonly problems?: Readonly<Record<string, Counts>>;
  /** The reason why there are no trials. */
  readonly withoutTrials?: Counts;
}

declare global {
  namespace Barksim {
    interface PlanFields {
      /** Only for a run of the option `serialRuns`. */
      readonly script?: Script;
    }
    interface Counts {
      /** Only for a trial. */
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

/** Checks a `Script` that comes from a file. */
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
