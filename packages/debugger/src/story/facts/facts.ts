/**
 * Defines facts, the raw material for explaining a violation. A fact is one thing that happened: a call, log line,
 * fault, crash or restart. `Steps` adds handler calls, and `StoryWriter` turns the selected facts into sentences.
 */
import {
  SECOND,
  textAt,
  type CallFaultFact,
  type Fault,
  type FaultDefinition,
  type LostWritesFact,
  type ProgramEndFact,
  type ReportedViolation,
  type SourcePlace,
} from '@barksim/sim-core';
import type { StatePath } from '@barksim/sim-core/internal';
import type { SessionFact } from '@barksim/wire';
import type { SentMessage } from '../../model/message-fates.ts';
import type { NodeChange, ReplayedEvent } from '../../model/replayed-events.ts';
import type { CrashedFile, EventMoment, RunActivity, RunCall, RunConnection } from '../../model/run-activity.ts';
import type { NodeSentence } from '../../model/run-event.ts';
import { firstLineOf, isProblemOf, transactionsOf, type TransactionKey } from '../../model/trace-facts.ts';
import type { StoryExit } from './exits.ts';
import type { Steps } from './steps.ts';

export interface Moment extends EventMoment {
  /** The index of the event, plus a fraction that orders what happens within it. */
  readonly order: number;
}

interface FactBase {
  readonly at: Moment;
  /** The node's name. Empty for a scheduled fault, which lists its nodes in `targets` instead. */
  readonly node: string;
}

/** A call that started at `at`. Its arrival and end are undefined if they hadn't happened before the violation. */
export interface CallFact extends FactBase {
  readonly kind: 'call';
  readonly call: RunCall;
  readonly arrival: Moment | undefined;
  readonly end: Moment | undefined;
  /** When the caller exited or crashed, if the call was still in progress. */
  readonly orphaned: Moment | undefined;
  /** Whether the call is legitimately blocking: it arrived, its target is still running, and it hasn't timed out. */
  readonly isIdle: boolean;
  /** Describes how the request or reply was split across TCP segments, if that might matter. */
  readonly cuts: readonly string[];
}

export interface FaultFact extends FactBase {
  readonly kind: 'fault';
  readonly fault:
    | { readonly type: 'planned'; readonly plan: Fault; readonly definition: FaultDefinition | undefined }
    | { readonly type: 'dead-connection'; readonly target: string }
    | CallFaultFact;
  /** The affected nodes. An empty list means all nodes. */
  readonly targets: readonly string[];
  /** The open connections that the fault broke, either directly or by stopping their server. */
  readonly broken?: readonly RunConnection[];
}

/** The effect of a crash on a node's files. */
export interface CrashEffect {
  /** Whether file data was lost, a directory change was lost, or the files survived unchanged. */
  readonly type: 'lost-write' | 'lost-entry' | 'kept-files';
  readonly files: readonly CrashedFile[];
}

/** A crash, an exit or a restart. */
export interface LifeFact extends FactBase {
  readonly kind: 'life';
  readonly change: { readonly type: 'restart' } | ProgramEndFact | StoryExit | CrashEffect | LostWritesFact;
}

/** A statement that a SQL server executed, or another session event such as a lock wait. */
export interface StatementFact extends FactBase {
  readonly kind: 'statement';
  readonly step: SessionFact;
  /** The client call that sent the statement, if it is known. */
  readonly sentAs?: RunCall | undefined;
}

/** Program output, or a `note` line in the trace. The text is searched for identifiers, but not interpreted. */
export interface TextFact extends FactBase {
  readonly kind: 'note' | 'output';
  /** The text, without the node name or source location. */
  readonly text: string;
  readonly place?: SourcePlace | undefined;
  /** The error message, if this text reports an uncaught error or a failed workload step. */
  readonly problem?: string | undefined;
  /** The text with numbers and ids removed, for grouping similar lines. Only set for a Linux server's logs. */
  readonly pattern?: string;
  /** Whether this is a log record below warning level, or a line that a Linux server also prints without faults. */
  readonly isRoutine?: boolean;
}

/** One handler call or boot on a node. The story code calls this a step. */
export interface StepFact extends FactBase {
  readonly kind: 'step';
  readonly event: ReplayedEvent;
  readonly change: NodeChange;
  readonly sentences: readonly NodeSentence[];
  /** All handler calls, on any node, that handled the same type of event with the same kinds of effects. */
  readonly alike: readonly StepFact[];
  /** Whether to follow this event's causes without showing the event itself, as for a TCP segment. */
  readonly isSilent: boolean;
}

export type Fact = CallFact | FaultFact | LifeFact | StatementFact | StepFact | TextFact;

/** Related causes, most relevant first, such as the writes to a row before it was read. */
export type Series = readonly Fact[];

/**
 * Possible causes of one effect. Causes are explored in order of their distance from the violation, a score where lower
 * means more relevant. Each entry's distance is 1 more than the previous entry's.
 */
export interface Trail {
  readonly facts: Series;
  /**
   * How much further `facts[0]` is from the violation than the effect that it explains. Default: 1, or 0 if it explains
   * the violation itself.
   */
  readonly distance?: number;
  /** The search for what caused `facts` favors events near this event index. By default, it keeps its current index. */
  readonly origin?: number;
  /** Whether `facts[0]` belongs in the story even if it's routine. */
  readonly isEssential?: boolean;
  /** The path in the node's state that every entry in `facts` changed. */
  readonly path?: StatePath;
  /** How `facts[0]` affected a value involved in the violation, for example by storing or losing it. */
  readonly role?: { readonly action: Action; readonly value: unknown } | undefined;
  /** The message that links `facts[0]` to the violation, such as one that was lost. */
  readonly message?: SentMessage;
}

type Action = 'stores' | 'confirms' | 'loses' | 'removes' | 'overwrites' | 'puts another entry at the index of';

export const essential = (step: StepFact): Trail => ({ facts: [step], origin: step.at.eventIndex, isEssential: true });
export const toTrail = (facts: Series): Trail => ({ facts });

/** Everything known about a run at the time of its violation. */
export interface FactsOfRun {
  /** The calls, output, faults, crashes and restarts, in chronological order. */
  readonly facts: readonly Fact[];
  readonly steps: Steps;
  readonly violation: ReportedViolation;
  /** The ids or numbers in the violation's message, such as `id24`. */
  readonly values: readonly string[];
  readonly nodeNames: readonly string[];
  readonly blackBoxes: readonly string[];
  /** The node that runs the workload and its checks. */
  readonly tester: string | undefined;
  /** The run's calls, output and crashes, including any that came after the violation while waiting for recovery. */
  readonly activity: RunActivity;
}

/** Number of events before the violation that a story covers. Replaying them takes less than a second. */
export const MAX_EVENTS = 10_000;
/**
 * How many stack traces can be captured in about a second. If a run needs more, we only capture those near the
 * violation's likely causes.
 */
export const FREE_ORIGINS = 20_000;

/** The increment in `order` per trace line, small enough that one event's lines add up to less than 1. */
const LINE_STEP = 2 ** -14;
export const END_OF_EVENT = 0.9;
/** Delays of at least this long are worth mentioning. */
export const SLOW_MICROS = SECOND / 10;

export function withOrder({ eventIndex, atMicros, position = 0 }: EventMoment): Moment {
  return { eventIndex, atMicros, order: eventIndex + position * LINE_STEP };
}

/** Returns the line of user code that made a call, if known. */
export function ownPlaceOf({ place }: RunCall): SourcePlace | undefined {
  return place === undefined || /\bbarksim\/bundle\//.test(place.file) ? undefined : place;
}

/** Returns a suffix such as ` (src/shop.ts:12)`, or an empty string if the call's source line is unknown. */
export function placeOf(call: RunCall): string {
  return textAt('', ownPlaceOf(call));
}

/** Returns the time to show in the report: a call's arrival if it arrived quickly and in time, or else its start. */
export function momentOf({ at, arrival, end }: FactBase & Partial<Pick<CallFact, 'arrival' | 'end'>>): Moment {
  if (arrival === undefined || arrival.eventIndex > (end?.eventIndex ?? Infinity)) return at;
  return arrival.atMicros - at.atMicros < SLOW_MICROS ? arrival : at;
}

export function isNetworkCall(fact: Fact): fact is CallFact {
  return isCall(fact) && !isFileCall(fact);
}

export function isCall(fact: Fact): fact is CallFact {
  return fact.kind === 'call';
}

export function isFileCall(fact: Fact): boolean {
  return isCall(fact) && fact.call.file !== undefined;
}

export function hasFailed(fact: Fact): boolean {
  if (fact.kind === 'statement') return fact.step.type === 'statement' && fact.step.isFailed;
  return isCall(fact) && fact.end !== undefined && fact.call.end!.isFailed;
}

/** Whether a call or statement failed or was hit by a fault. */
export function isFailedOrHit(fact: Fact): boolean {
  return hasFailed(fact) || callOf(fact)?.fault !== undefined;
}

/** Whether this is the report of an uncaught error, or of an error that failed a workload step. */
export function isUncaught(fact: Fact): boolean {
  return 'problem' in fact && fact.problem !== undefined;
}

/** Returns the underlying call, if any. For a SQL statement, that is the client call that sent it. */
export function callOf(fact: Fact): RunCall | undefined {
  if (isCall(fact)) return fact.call;
  return fact.kind === 'statement' ? fact.sentAs : undefined;
}

/** Returns a SQL statement's explicit transaction, or undefined for anything else. */
export function transactionOf(fact: Fact): TransactionKey | undefined {
  const isInOne = fact.kind === 'statement' && fact.step.session.transaction !== undefined;
  return isInOne ? transactionsOf(fact.step)[0] : undefined;
}

export function isFault(fact: Fact): fact is FaultFact {
  return fact.kind === 'fault';
}

export function isLife(fact: Fact): fact is LifeFact {
  return fact.kind === 'life';
}

/** Returns the files whose contents or directory entries were lost in a crash. */
export function lostFilesOf({ change }: LifeFact): readonly CrashedFile[] {
  return change.type === 'lost-write' || change.type === 'lost-entry' ? change.files : [];
}

/** Violation messages shorter than this aren't searched for in output, because they could match by coincidence. */
const MIN_ECHO_LENGTH = 11;

/** Whether a logged error or line of output just repeats the violation message `seen`. */
export function isEchoOf(seen: string, { kind, text, problem }: TextFact): boolean {
  if (problem !== undefined) return isProblemOf(seen, problem);
  const message = firstLineOf(seen);
  return kind === 'output' && message.length >= MIN_ECHO_LENGTH && text.includes(message);
}
