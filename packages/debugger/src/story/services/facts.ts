/** Lists everything that the story of a service may tell: calls, output, faults, crashes and restarts. */
import {
  findFaultDefinition,
  formatMicros,
  readLogRecord,
  SECOND,
  type Fault,
  type TraceLine,
} from '@barksim/sim-core';
import { callFaultInWords, faultInWords } from '../../model/describe-event.ts';
import type { Narration } from '../../model/narration.ts';
import type { EventMoment, OutputLine, RunActivity, RunCall, RunCrash } from '../../model/run-activity.ts';
import type { RunNodes } from '../../model/run-nodes.ts';
import { explainFault } from '../../rendering/fault-text.ts';
import { describeExits } from '../describe-exits.ts';
import { describeFiles, describeLosses } from './excerpts.ts';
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

/** A `life` is a crash, an exit or a restart. A `note` is from barksim, and `output` from the program. */
export interface TextFact extends FactBase {
  readonly kind: 'fault' | 'life' | 'note' | 'output' | 'statement' | 'operation';
  readonly text: string;
  /** The nodes that a fault affects. Empty: all. */
  readonly targets?: readonly string[];
  /** The client's side of a statement, if it is known. */
  readonly sentAs?: RunCall;
  /** Whether an equal call may have sent the statement instead. */
  readonly isAmbiguous?: boolean;
  /** Whether this is a log record below the level of a warning. */
  readonly isRoutine?: boolean;
  /** Whether every story tells it. */
  readonly isEssential?: boolean;
}

export type Fact = CallFact | TextFact;

/** The lines of an event are less than one apart in `order`. */
const LINE_STEP = 2 ** -14;
const END_OF_EVENT = 0.9;
/** The time that the reply to a blocking call may take after its timeout. */
const REPLY_MICROS = SECOND;

/** Returns the facts of the narrated events, in order. */
export function listFacts(narration: Narration, activity: RunActivity, nodes: RunNodes): Fact[] {
  const { index: lastIndex = 0, atMicros: lastMicros = 0 } = narration.events.at(-1) ?? {};
  const databases = new Set(activity.calls.filter(({ protocol }) => protocol === 'sql').map(({ target }) => target));
  const printerOf = ({ eventIndex, node }: OutputLine): string => `${eventIndex} ${node}`;
  const printers = new Set(activity.output.map(printerOf));
  const ownPrinters = new Set(activity.output.filter(({ place }) => place !== undefined).map(printerOf));
  const exits = describeExits(activity, lastIndex);
  const facts: Fact[] = exits.map(({ eventIndex, atMicros, position = 0, node, text, isEssential }) => {
    const at = { eventIndex, atMicros, order: eventIndex + position * LINE_STEP };
    return { kind: 'life', at, node, text, isEssential };
  });
  // A process that ends at the violation, without an exit of its own, does so because of it.
  const isTold = (eventIndex: number, node: string): boolean =>
    eventIndex === lastIndex || exits.some((exit) => exit.eventIndex === eventIndex && exit.node === node);
  for (const { index: eventIndex, atMicros, header, lines } of narration.events) {
    for (const [place, line] of [header, ...lines].entries()) {
      const at = { eventIndex, atMicros, order: eventIndex + (place + 1) * LINE_STEP };
      const { kind, type, node = '', data } = line;
      if (kind === 'note' && type !== 'detail' && type !== 'fault') {
        const noteKind = databases.has(node) ? 'statement' : printers.has(`${eventIndex} ${node}`) ? 'output' : 'note';
        const printed = String(data).split('\n', 1)[0]!;
        const record = readLogRecord(printed);
        // The line of a logging package says nothing.
        const text = record ? record.text + (ownPrinters.has(`${eventIndex} ${node}`) ? record.place : '') : printed;
        facts.push({ kind: noteKind, at, node, text: `${node}: ${text}`, isRoutine: record?.isRoutine === true });
      } else if (kind !== 'exit' || !isTold(eventIndex, node)) {
        const fact = describeLine(line, nodes);
        if (fact !== undefined) facts.push({ ...fact, at, node });
      }
    }
  }
  for (const { eventIndex, atMicros, node, text, isNarrated, endOf } of narration.sentences) {
    const at = { eventIndex, atMicros, order: eventIndex + END_OF_EVENT };
    if (endOf !== undefined) facts.push({ kind: 'operation', at, node, text });
    else if (isNarrated === true && !text.startsWith(`${node} restarts`)) facts.push({ kind: 'note', at, node, text });
  }
  const pieces = narration.events.flatMap(({ index, header: { kind, from, node, data } }) => {
    const piece = kind === 'message' ? nodes.narratorOf(from).piece?.(data) : undefined;
    return piece === undefined ? [] : [{ ...piece, index, from, to: node }];
  });
  const hasFaults = facts.some(({ kind }) => kind === 'fault');
  const notable = pieces.filter(({ isSuspicious }) => isSuspicious || !hasFaults);
  notable.sort((a, b) => Number(b.isSuspicious) - Number(a.isSuspicious));
  const crashes = activity.crashes.filter(({ eventIndex }) => eventIndex <= lastIndex);
  // A program that cannot start again may stumble over a file of its last life.
  const failsAtBoot = (node: string): boolean =>
    narration.events.some(({ index, lines }) => {
      const has = (kind: string): boolean => lines.some((line) => line.kind === kind && line.node === node);
      return has('boot') && (has('exit') || index === lastIndex) && !lines.some(({ type }) => type === 'fault');
    });
  facts.push(
    ...crashes.flatMap((crash) =>
      describeCrash(crash, crash === crashes.find(({ node }) => node === crash.node) && failsAtBoot(crash.node)),
    ),
  );
  const momentOf = (moment: EventMoment | undefined): Moment | undefined =>
    moment === undefined || moment.eventIndex > lastIndex
      ? undefined
      : {
          eventIndex: moment.eventIndex,
          atMicros: moment.atMicros,
          order: moment.eventIndex + (moment.position ?? 0) * LINE_STEP,
        };
  const endsOfLives = [
    // The end of a process at the violation is its consequence.
    ...crashes.filter(({ eventIndex }) => eventIndex < lastIndex),
    ...facts.filter(({ kind }) => kind === 'life').map(({ at, node }) => ({ ...at, node })),
  ];
  endsOfLives.sort((a, b) => a.eventIndex - b.eventIndex);
  for (const call of withOwnPlaces(activity.calls)) {
    const { node, start } = call;
    const at = momentOf(start);
    if (at === undefined) continue;
    const end = momentOf(call.end);
    const arrival = call.arrival?.eventIndex === start.eventIndex ? at : momentOf(call.arrival);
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
    facts.push({ kind: 'call', call, node, at, arrival, end, orphaned: momentOf(death), isIdle, cuts });
  }
  return linkStatements(facts.sort((a, b) => a.at.order - b.at.order));
}

function mayBlock({ blocksMicros }: RunCall, waitedMicros: number): boolean {
  return blocksMicros !== undefined && (blocksMicros === 0 || waitedMicros <= blocksMicros + REPLY_MICROS);
}

function describeLine(line: TraceLine, nodes: RunNodes): Pick<TextFact, 'kind' | 'text' | 'targets'> | undefined {
  const { kind, type, node = '', data } = line;
  if (kind === 'note' && type === 'fault')
    return { kind: 'fault', text: callFaultInWords(node, data), targets: [node] };
  if (kind === 'boot') return { kind: 'life', text: `${node} restarts` };
  if (kind === 'exit') return { kind: 'life', text: `${node} ${String(data)}` };
  // A `call-fault` is told when it affects a call.
  if (kind !== 'fault' || type === 'call-fault') return undefined;
  const fault = data as Fault;
  return { kind: 'fault', text: describeFault(fault, nodes), targets: nodes.targetsOf(fault) };
}

/** The verbs of the most common faults, for one node and for several. */
const OUTAGES: Partial<Record<Fault['kind'], readonly [string, string]>> = {
  crash: ['loses power', 'lose power'],
  kill: ['is killed, and stays down', 'are killed, and stay down'],
  pause: ['pauses', 'pause'],
};

function describeFault(fault: Fault, nodes: RunNodes): string {
  const [targets, verbs] = [nodes.targetsOf(fault), OUTAGES[fault.kind]];
  if (verbs !== undefined) {
    const until = 'until' in fault && fault.until !== undefined ? formatMicros(fault.until) : 'the end';
    return `Fault: ${targets.join(' and ')} ${verbs[targets.length === 1 ? 0 : 1]} until ${until}`;
  }
  const definition = findFaultDefinition(fault.kind);
  if (definition !== undefined && definition.inWords === undefined) return explainFault(fault, definition, nodes.names);
  // A deploy is usually over long before its `until`.
  const until = 'until' in fault && fault.kind !== 'deploy' ? fault.until : undefined;
  return faultInWords(fault, nodes.names) + (until === undefined ? '' : `, until ${formatMicros(until)}`);
}

function describeCrash({ eventIndex, atMicros, node, files }: RunCrash, listsFiles: boolean): Fact[] {
  const at = { eventIndex, atMicros, order: eventIndex + END_OF_EVENT };
  const changed = files.filter(({ before, after }) => before !== after);
  const left = listsFiles ? files.filter(({ before, after }) => after !== null && after === before) : [];
  const texts = [...describeLosses(changed), ...(left.length > 0 ? [describeFiles(left)] : [])];
  return texts.map((text) => ({ kind: 'life', at, node, text: `${node} ${text}` }));
}

/** Returns ` (src/shop.ts:12)`, or nothing if no line of the user is known. */
export function placeOf({ place }: RunCall): string {
  return place === undefined || /\bbarksim\/bundle\//.test(place.file) ? '' : ` (${place.file}:${place.line})`;
}

/** Adds the call and the line of the client to each statement that a database tells. */
function linkStatements(facts: readonly Fact[]): Fact[] {
  let sent: RunCall[] = [];
  const [executed, ambiguous] = [new Set<RunCall>(), new Set<RunCall>()];
  return facts.map((fact) => {
    if (isCall(fact) && fact.call.protocol === 'sql') sent.push(fact.call);
    if (fact.kind !== 'statement') return fact;
    const { text, at } = fact;
    sent = sent.filter(({ end }) => (end?.eventIndex ?? Infinity) >= at.eventIndex);
    const matching = sent.filter(({ title }) => text.includes(`: ${title}`));
    const places = new Set(matching.map(placeOf));
    const place = places.size === 1 ? [...places][0]! : '';
    const placed = { ...fact, text: text.replace(/(?: \[after \w+\])?$/, (took) => place + took) };
    // Equal statements that run at the same time are paired in the order of their arrival.
    const running = matching
      .filter((call) => !executed.has(call) && (call.arrival?.eventIndex ?? Infinity) <= at.eventIndex)
      .sort((a, b) => a.arrival!.eventIndex - b.arrival!.eventIndex);
    const [sentAs] = running;
    if (sentAs === undefined || text.includes(' waits for a lock of ')) return placed;
    executed.add(sentAs);
    if (running.length > 1) for (const call of running) ambiguous.add(call);
    return { ...placed, sentAs, isAmbiguous: ambiguous.has(sentAs) };
  });
}

export function isNetworkCall(fact: Fact): fact is CallFact {
  return isCall(fact) && !isFileCall(fact);
}

export function isCall(fact: Fact): fact is CallFact {
  return fact.kind === 'call';
}

export function isFileCall(fact: Fact): boolean {
  return isCall(fact) && fact.call.protocol === 'file';
}
