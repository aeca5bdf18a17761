/**
 * Lists what a story may show, as data: calls, output, faults, crashes and restarts. `Steps` adds the events of nodes
 * that show their state. `Teller` writes the sentences, after the story has chosen its facts.
 */
import {
  kindOfLine,
  readLogRecord,
  SECOND,
  textAt,
  type CallFaultFact,
  type Fault,
  type FaultDefinition,
  type LostWritesFact,
  type ProgramEndFact,
  type ReportedViolation,
  type SourcePlace,
  type TimelineEvent,
  type TraceLine,
} from '@barksim/sim-core';
import type { StatePath } from '@barksim/sim-core/internal';
import type { SessionFact } from '@barksim/wire';
import type { SentMessage } from '../../model/message-fates.ts';
import type { NodeChange, ReplayedEvent } from '../../model/replayed-events.ts';
import type {
  CrashedFile,
  EventMoment,
  OutputLine,
  RunActivity,
  RunCall,
  RunConnection,
  RunCrash,
} from '../../model/run-activity.ts';
import type { NodeSentence } from '../../model/run-event.ts';
import type { RunNodes } from '../../model/run-nodes.ts';
import {
  factOf,
  firstLineOf,
  isProblemOf,
  sessionFactOf,
  transactionsOf,
  type TransactionKey,
} from '../../model/trace-facts.ts';
import { listExits, type ToldExit } from './exits.ts';
import { withOwnPlaces } from './own-places.ts';

export interface Moment extends EventMoment {
  /** The index of the event, plus a fraction that orders what happens within it. */
  readonly order: number;
}

interface FactBase {
  readonly at: Moment;
  /** Empty for a fault of the plan. */
  readonly node: string;
}

/** `at` is the start. The other moments are missing if they are not before the violation. */
export interface CallFact extends FactBase {
  readonly kind: 'call';
  readonly call: RunCall;
  readonly arrival: Moment | undefined;
  readonly end: Moment | undefined;
  /** When the caller has ended, if the call was in progress then. */
  readonly orphaned: Moment | undefined;
  /** Whether the call waits for data as it should: its target has it, still runs, and its timeout has not passed. */
  readonly isIdle: boolean;
  /** Remarks about a request or a reply that arrives in pieces. */
  readonly cuts: readonly string[];
}

export interface FaultFact extends FactBase {
  readonly kind: 'fault';
  readonly fault:
    | { readonly type: 'planned'; readonly plan: Fault; readonly definition?: FaultDefinition | undefined }
    | { readonly type: 'dead-connection'; readonly target: string }
    | CallFaultFact;
  /** The nodes that it affects. Empty: all. */
  readonly targets: readonly string[];
  /** The open connections that it drops, or whose server it ends. */
  readonly broken?: readonly RunConnection[];
}

/** The files of a node after its crash. */
export interface CrashEffect {
  /** `lost-write`: data was not synced. `lost-entry`: a directory was not synced. `kept-files`: the files are unchanged. */
  readonly type: 'lost-write' | 'lost-entry' | 'kept-files';
  readonly files: readonly CrashedFile[];
}

/** A crash, an exit or a restart. */
export interface LifeFact extends FactBase {
  readonly kind: 'life';
  readonly change: { readonly type: 'restart' } | ProgramEndFact | ToldExit | CrashEffect | LostWritesFact;
}

/** A server of SQL executes a statement, or something else happens to a session. */
export interface StatementFact extends FactBase {
  readonly kind: 'statement';
  readonly step: SessionFact;
  /** The client's side of the statement, if it is known. */
  readonly sentAs?: RunCall | undefined;
}

/** A `note` is from barksim, and `output` from the program. A story only searches their texts for identifiers. */
export interface TextFact extends FactBase {
  readonly kind: 'note' | 'output';
  /** Without the node and the place. */
  readonly text: string;
  readonly place?: SourcePlace | undefined;
  /** As in `PlacedNote`. */
  readonly problem?: string | undefined;
  /** Only for a black box's log line: its text without numbers and ids. */
  readonly pattern?: string;
  /** Whether this is a log record below the level of a warning, or a line that a black box prints in any run. */
  readonly isRoutine?: boolean;
}

/** A node handles an event, or boots. */
export interface StepFact extends FactBase {
  readonly kind: 'step';
  readonly event: ReplayedEvent;
  readonly change: NodeChange;
  readonly sentences: readonly NodeSentence[];
  /** The steps of all nodes that behave like this one, in order. */
  readonly alike: readonly StepFact[];
  /** Whether a chain passes through it without a line, as through a TCP segment. */
  readonly isSilent: boolean;
}

export type Fact = CallFact | FaultFact | LifeFact | StatementFact | StepFact | TextFact;

/** Facts of one kind, the nearest first, such as the writes of a row before a read. */
export type Series = readonly Fact[];

/** Causes of a fact or of the violation. Each of its facts is one further away than the one before. */
export interface Trail {
  readonly facts: Series;
  /** The distance to its first fact. Default: 0 from the violation, and 1 from a fact. */
  readonly distance?: number;
  /** The event around which its causes are sought. Default: the same as for the fact that it leads from. */
  readonly origin?: number;
  /** Whether its first step belongs in the story even if it's routine. */
  readonly isEssential?: boolean;
  /** The value in the node's state that its steps change. */
  readonly path?: StatePath;
  /** The part that its first step plays in the life of a value. */
  readonly role?: { readonly action: Action; readonly value: unknown } | undefined;
  /** The message for which its step matters. */
  readonly message?: SentMessage;
}

type Action = 'stores' | 'confirms' | 'loses' | 'overwrites' | 'puts another entry at the index of';

export const essential = (step: StepFact): Trail => ({ facts: [step], origin: step.at.eventIndex, isEssential: true });
export const toTrail = (facts: Series): Trail => ({ facts });

/** Returns the values for which these trails lead to a step. */
export function followedBy(trails: readonly Trail[]): StatePath[] {
  return trails.flatMap(({ path }) => (path === undefined ? [] : [path]));
}

/** A run at its violation. */
export interface FactsOfRun {
  /** In order. */
  readonly facts: readonly Fact[];
  readonly violation: ReportedViolation;
  readonly nodeNames: readonly string[];
  readonly blackBoxes: readonly string[];
  /** The node that runs the workload and its checks. */
  readonly tester: string | undefined;
  /** Also has what happens after the violation, if the run has waited for a deadline to hold. */
  readonly activity: RunActivity;
}

/** Number of events before the violation that a story covers. Replaying them takes less than a second. */
export const MAX_EVENTS = 10_000;
/** Number of stack traces for origins that a story takes in any events. They cost about a second. */
export const FREE_ORIGINS = 20_000;

type Traced = Pick<TimelineEvent, 'index' | 'atMicros' | 'header' | 'lines'>;

/** The lines of an event are less than one apart in `order`. */
const LINE_STEP = 2 ** -14;
export const END_OF_EVENT = 0.9;
/** The time that the reply to a blocking call may take after its timeout. */
const REPLY_MICROS = SECOND;
/** A longer way or wait is worth telling. */
export const SLOW_MICROS = SECOND / 10;
/** The story has its own times. */
const TIMESTAMP = /\[?(?:\d{4}[-/]\d\d[-/]\d\d[T ])?\d\d:\d\d:\d\d(?:[.,]\d+)?(?:Z|[+-][\d:]+)?\]?\s+/;
/** An indented line continues another one, as in a stack trace. */
const CONTINUATION = /^(?:\t| {2}|at )/;

/** Returns the facts of the events, in order. */
export function listFacts(events: readonly Traced[], activity: RunActivity, nodes: RunNodes): Fact[] {
  const { index: lastIndex = 0, atMicros: lastMicros = 0 } = events.at(-1) ?? {};
  const printerOf = ({ eventIndex, node }: OutputLine): string => `${eventIndex} ${node}`;
  const printers = new Set(activity.output.map(printerOf));
  const ownPrinters = new Set(activity.output.filter(({ place }) => place !== undefined).map(printerOf));
  const exits = listExits(activity, lastIndex);
  const facts: Fact[] = exits.map((exit) => ({ kind: 'life', at: withOrder(exit), node: exit.node, change: exit }));
  const { connections = [] } = activity;
  facts.push(...connections.flatMap(readDeath).filter(({ at }) => at.eventIndex <= lastIndex));
  // A process that ends at the violation, without an exit of its own, does so because of it.
  const isTold = (eventIndex: number, node: string): boolean =>
    eventIndex === lastIndex || exits.some((exit) => exit.eventIndex === eventIndex && exit.node === node);
  for (const { index: eventIndex, atMicros, header, lines } of events) {
    for (const [position, line] of [header, ...lines].entries()) {
      const at = { eventIndex, atMicros, order: eventIndex + (position + 1) * LINE_STEP };
      const { kind, type, node = '', data } = line;
      if (kind === 'note' && type === 'detail') continue;
      if (kind === 'note' && !factOf(line, 'call-fault') && !sessionFactOf(line)) {
        const noteKind = printers.has(`${eventIndex} ${node}`) ? 'output' : 'note';
        const { text: whole = String(data), place, problem } = factOf(line, 'placed-note') ?? {};
        const printed = firstLineOf(whole);
        const record = readLogRecord(printed);
        // The line of a logging package says nothing.
        const hasPlace = record === undefined || ownPrinters.has(`${eventIndex} ${node}`);
        const { text = printed, isRoutine = false } = record ?? {};
        const fact: TextFact = {
          kind: noteKind,
          at,
          node,
          text,
          place: hasPlace ? place : undefined,
          problem,
          isRoutine,
        };
        facts.push(nodes.blackBoxes.includes(node) ? toLogLine(fact, nodes) : fact);
      } else if (kind !== 'exit' || !isTold(eventIndex, node)) {
        facts.push(...readLine(line, at, nodes, connections));
      }
    }
  }
  const pieces = events.flatMap(({ index, header: { kind, from, node, data } }) => {
    const piece = kind === 'message' ? nodes.narratorOf(from).piece?.(data) : undefined;
    return piece === undefined ? [] : [{ ...piece, index, from, to: node }];
  });
  const hasFaults = facts.some(({ kind }) => kind === 'fault');
  const notable = pieces.filter(({ isSuspicious }) => isSuspicious || !hasFaults);
  notable.sort((a, b) => Number(b.isSuspicious) - Number(a.isSuspicious));
  const crashes = activity.crashes.filter(({ eventIndex }) => eventIndex <= lastIndex);
  // A program that cannot start again may stumble over a file of its last life.
  const failsAtBoot = (node: string): boolean =>
    events.some(({ index, lines }) => {
      const has = (kind: string): boolean => lines.some((line) => line.kind === kind && line.node === node);
      return has('boot') && (has('exit') || index === lastIndex) && !lines.some((line) => factOf(line, 'call-fault'));
    });
  facts.push(
    ...crashes.flatMap((crash) =>
      readCrash(crash, crash === crashes.find(({ node }) => node === crash.node) && failsAtBoot(crash.node)),
    ),
  );
  const pastMoment = (moment: EventMoment | undefined): Moment | undefined =>
    moment === undefined || moment.eventIndex > lastIndex ? undefined : withOrder(moment);
  const endsOfLives = [
    // The end of a process at the violation is its consequence.
    ...crashes.filter(({ eventIndex }) => eventIndex < lastIndex),
    ...facts
      .filter(isLife)
      .filter(({ at, change }) => at.eventIndex < lastIndex || !('isUncaught' in change && change.isUncaught))
      .map(({ at, node }) => ({ ...at, node })),
  ];
  endsOfLives.sort((a, b) => a.eventIndex - b.eventIndex);
  for (const call of withOwnPlaces(activity.calls)) {
    const { node, start } = call;
    const at = pastMoment(start);
    if (at === undefined || call.isWithdrawn === true) continue;
    const end = pastMoment(call.end);
    const arrival = call.arrival?.eventIndex === start.eventIndex ? at : pastMoment(call.arrival);
    const death = end
      ? undefined
      : endsOfLives.find((each) => each.node === node && each.eventIndex > start.eventIndex);
    const during = notable.filter(({ index }) => index > at.eventIndex && index <= (end?.eventIndex ?? 0));
    const cuts = [
      ['request', during.find(({ from, to }) => from === node && to === call.target)] as const,
      // The outcome of a call counts the pieces of its reply.
      [
        'reply',
        during.find(({ from, to, isSuspicious }) => isSuspicious && from === call.target && to === node),
      ] as const,
    ].flatMap(([part, piece]) => (piece === undefined ? [] : [`${piece.to} gets the ${part} ${piece.text}`]));
    const isIdle =
      end === undefined &&
      death === undefined &&
      arrival !== undefined &&
      mayBlock(call, lastMicros - arrival.atMicros) &&
      !endsOfLives.some((each) => each.node === call.target && each.eventIndex >= arrival.eventIndex);
    facts.push({ kind: 'call', call, node, at, arrival, end, orphaned: pastMoment(death), isIdle, cuts });
  }
  return linkStatements(facts.sort((a, b) => a.at.order - b.at.order));
}

function toLogLine(fact: TextFact, nodes: RunNodes): TextFact {
  const pattern = kindOfLine(fact.text);
  const isRoutine = CONTINUATION.test(pattern) || nodes.isUsualLine(pattern);
  return { ...fact, text: fact.text.replace(TIMESTAMP, ''), pattern, isRoutine };
}

function mayBlock({ blocksMicros }: RunCall, waitedMicros: number): boolean {
  return blocksMicros !== undefined && (blocksMicros === 0 || waitedMicros <= blocksMicros + REPLY_MICROS);
}

function readDeath(connection: RunConnection): FaultFact[] {
  const { node, target, dropped } = connection;
  if (dropped?.isBusy !== true) return [];
  const fault = { type: 'dead-connection', target } as const;
  return [{ kind: 'fault', at: withOrder(dropped), node, fault, targets: [node], broken: [connection] }];
}

export function withOrder({ eventIndex, atMicros, position = 0 }: EventMoment): Moment {
  return { eventIndex, atMicros, order: eventIndex + position * LINE_STEP };
}

function findBrokenAt({ eventIndex }: Moment, connections: readonly RunConnection[]): RunConnection[] {
  return connections.filter(
    ({ dropped, processEnds, end }) =>
      (dropped ?? processEnds?.server)?.eventIndex === eventIndex && (end?.eventIndex ?? Infinity) >= eventIndex,
  );
}

function readLine(line: TraceLine, at: Moment, nodes: RunNodes, connections: readonly RunConnection[]): Fact[] {
  const { kind, type, node = '', data } = line;
  const hit = factOf(line, 'call-fault');
  const end = factOf(line, 'exit', 'disk-error', 'lost-writes');
  const step = sessionFactOf(line);
  if (step !== undefined) return [{ kind: 'statement', at, node, step }];
  if (hit !== undefined)
    return [
      { kind: 'fault', at, node, fault: hit, targets: [hit.callee ?? node], broken: findBrokenAt(at, connections) },
    ];
  if (end !== undefined) return [{ kind: 'life', at, node, change: end }];
  if (kind === 'boot') return [{ kind: 'life', at, node, change: { type: 'restart' } }];
  // These two faults are told when they affect a call or a connection.
  if (kind !== 'fault' || type === 'call-fault' || type === 'dead-connection') return [];
  const plan = data as Fault;
  // The line of a fault that doesn't start has the reason as its type.
  if (type !== plan.kind) return [];
  const fault = { type: 'planned', plan, definition: nodes.definitionOf(plan) } as const;
  return [{ kind: 'fault', at, node, fault, targets: nodes.targetsOf(plan), broken: findBrokenAt(at, connections) }];
}

function readCrash({ eventIndex, atMicros, node, files }: RunCrash, listsFiles: boolean): LifeFact[] {
  const at = { eventIndex, atMicros, order: eventIndex + END_OF_EVENT };
  const changed = files.filter(({ before, after }) => before !== after);
  const entries = changed.filter(({ lostEntry }) => lostEntry !== undefined);
  // A rename changes two files. The new name comes first.
  entries.sort((left, right) => Number(left.before === null) - Number(right.before === null));
  const effects: CrashEffect[] = [
    { type: 'lost-write', files: changed.filter(({ lostEntry }) => lostEntry === undefined) },
    { type: 'lost-entry', files: entries },
    {
      type: 'kept-files',
      files: files.filter(({ before, after }) => listsFiles && after !== null && after === before),
    },
  ];
  return effects.filter((effect) => effect.files.length > 0).map((change) => ({ kind: 'life', at, node, change }));
}

/** Returns the line of the user's code that has made a call, if it is known. */
export function ownPlaceOf({ place }: RunCall): SourcePlace | undefined {
  return place === undefined || /\bbarksim\/bundle\//.test(place.file) ? undefined : place;
}

/** Returns ` (src/shop.ts:12)`, or nothing if no line of the user is known. */
export function placeOf(call: RunCall): string {
  return textAt('', ownPlaceOf(call));
}

/** Adds the client's call to each statement that a database tells: the first call of its batch. */
function linkStatements(facts: readonly Fact[]): Fact[] {
  const sent = new Map<string, RunCall>();
  return facts.map((fact) => {
    if (fact.kind === 'statement' && 'batch' in fact.step)
      return { ...fact, sentAs: sent.get(`${fact.node} ${fact.step.batch.id}`) };
    if (!isCall(fact) || fact.call.batch === undefined) return fact;
    const key = `${fact.call.target} ${fact.call.batch}`;
    // The next life of the server uses the same ids.
    if (sent.get(key)?.start.eventIndex !== fact.at.eventIndex) sent.set(key, fact.call);
    return fact;
  });
}

/** Returns the moment at which a fact is told. For a call, that's when its target gets it, unless it's late. */
export function momentOf({ at, arrival }: FactBase & Partial<Pick<CallFact, 'arrival'>>): Moment {
  return arrival !== undefined && arrival.atMicros - at.atMicros < SLOW_MICROS ? arrival : at;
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

/** Whether a call or a statement has failed, or a fault has targeted it. */
export function hasMetTrouble(fact: Fact): boolean {
  return hasFailed(fact) || callOf(fact)?.fault !== undefined;
}

/** Whether a fact tells an error that nothing catches, or that fails a step of the workload. */
export function isUncaught(fact: Fact): boolean {
  return 'problem' in fact && fact.problem !== undefined;
}

/** Returns the call of a fact, or the one that has sent its statement. */
export function callOf(fact: Fact): RunCall | undefined {
  return isCall(fact) ? fact.call : fact.kind === 'statement' ? fact.sentAs : undefined;
}

/** Returns the explicit transaction that a fact belongs to. */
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

/** Returns the files whose content or name a crash has lost. */
export function lostFilesOf({ change }: LifeFact): readonly CrashedFile[] {
  return change.type === 'lost-write' || change.type === 'lost-entry' ? change.files : [];
}

/** A shorter problem may be in output by chance. */
const MIN_ECHO_LENGTH = 11;

/** Whether a fact tells the problem of a violation: as an error that has led to it, or as output of the program. */
export function isEchoOf(seen: string, { kind, text, problem }: TextFact): boolean {
  if (problem !== undefined) return isProblemOf(seen, problem);
  const message = firstLineOf(seen);
  return kind === 'output' && message.length >= MIN_ECHO_LENGTH && text.includes(message);
}
