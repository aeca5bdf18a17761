/** Extracts the calls, output, faults, crashes and restarts from a run's trace, as material for its story. */
import { kindOfLine, readLogRecord, SECOND, type EventLines, type Fault, type TraceLine } from '@barksim/sim-core';
import type {
  EventMoment,
  OutputLine,
  RunActivity,
  RunCall,
  RunConnection,
  RunCrash,
} from '../../model/run-activity.ts';
import type { RunNodes } from '../../model/run-nodes.ts';
import { factOf, firstLineOf, sessionFactOf } from '../../model/trace-facts.ts';
import { listExits } from './exits.ts';
import {
  callOf,
  END_OF_EVENT,
  isCall,
  isLife,
  isUncaught,
  withOrder,
  type CallFact,
  type CrashEffect,
  type Fact,
  type FactsOfRun,
  type FaultFact,
  type LifeFact,
  type Moment,
  type Series,
  type TextFact,
} from './facts.ts';
import { withOwnPlaces } from './own-places.ts';
import { Steps } from './steps.ts';
import type { Narration } from '../../model/narration.ts';
import type { RunModel } from '../../model/run-model.ts';
import { findReportedValues } from './values.ts';

/** How long after its timeout a blocking call's reply can still arrive. */
const REPLY_MICROS = SECOND;
/** Matches a log line's timestamp, which is stripped because the failure report shows its own times. */
const TIMESTAMP = /\[?(?:\d{4}[-/]\d\d[-/]\d\d[T ])?\d\d:\d\d:\d\d(?:[.,]\d+)?(?:Z|[+-][\d:]+)?\]?\s+/;
/** Matches a line that continues the previous one, as in a stack trace. */
const CONTINUATION = /^(?:\t| {2}|at )/;

/** Collects what a story can choose from. `narration` must end at the violation. */
export function gatherFacts(model: RunModel, narration: Narration): FactsOfRun {
  const { nodes, activity } = model;
  const { names: nodeNames, blackBoxes, tester } = nodes;
  const violation = model.violation!;
  const values = findReportedValues(violation, nodeNames);
  const steps = new Steps(model, narration);
  const facts = listFacts(narration.events, activity, nodes).filter((fact) => addsInformation(fact, steps));
  return { facts, steps, activity, violation, values, nodeNames, blackBoxes, tester };
}

/** Whether a fact is worth showing. Datagrams and log lines aren't if `steps` already describes the same activity. */
function addsInformation(fact: Fact, steps: Steps): boolean {
  if (callOf(fact)?.isDatagram) return !steps.showsState(fact.node);
  if (fact.kind !== 'note' && fact.kind !== 'output') return true;
  const isOperation =
    steps.isClient(fact.node) && steps.in(fact.at.eventIndex).some((step) => step.sentences.length > 0);
  return steps.isProcess(fact.node) && (!isOperation || isUncaught(fact));
}

/** Returns the calls, output, faults, crashes and restarts in the given events, in chronological order. */
export function listFacts(events: readonly EventLines[], activity: RunActivity, nodes: RunNodes): Fact[] {
  const lastIndex = events.at(-1)?.header.i ?? 0;
  const crashes = activity.crashes.filter(({ eventIndex }) => eventIndex <= lastIndex);
  const facts = [...listTraceFacts(events, activity, nodes), ...listCrashFacts(events, crashes)];
  const calls = listCallFacts(events, activity, nodes, facts);
  return linkStatements([...facts, ...calls].sort((a, b) => a.at.order - b.at.order));
}

/** Returns the exits, faults, restarts, statements and output in the given events. */
function listTraceFacts(events: readonly EventLines[], activity: RunActivity, nodes: RunNodes): Fact[] {
  const lastIndex = events.at(-1)?.header.i ?? 0;
  const printerOf = ({ eventIndex, node }: OutputLine): string => `${eventIndex} ${node}`;
  const printers = new Set(activity.output.map(printerOf));
  const ownPrinters = new Set(activity.output.filter(({ place }) => place !== undefined).map(printerOf));
  const exits = listExits(activity, lastIndex);
  const facts: Fact[] = exits.map((exit) => ({ kind: 'life', at: withOrder(exit), node: exit.node, change: exit }));
  const { connections = [] } = activity;
  facts.push(...connections.flatMap(readDeath).filter(({ at }) => at.eventIndex <= lastIndex));
  // Skip exits that are already listed, and exits in the last event, which are a result of the violation.
  const isShown = (eventIndex: number, node: string): boolean =>
    eventIndex === lastIndex || exits.some((exit) => exit.eventIndex === eventIndex && exit.node === node);
  for (const { header, lines } of events) {
    const { i: eventIndex, atMicros } = header;
    for (const [position, line] of [header, ...lines].entries()) {
      const at = withOrder({ eventIndex, atMicros, position: position + 1 });
      const { kind, type, node = '', data } = line;
      if (kind === 'note' && type === 'detail') continue;
      if (kind === 'note' && !factOf(line, 'call-fault') && !sessionFactOf(line)) {
        const noteKind = printers.has(`${eventIndex} ${node}`) ? 'output' : 'note';
        const { text: whole = String(data), place: source, problem } = factOf(line, 'placed-note') ?? {};
        const printed = firstLineOf(whole);
        const record = readLogRecord(printed);
        // A source location inside a logging package isn't useful.
        const place = record === undefined || ownPrinters.has(`${eventIndex} ${node}`) ? source : undefined;
        const { text = printed, isRoutine = false } = record ?? {};
        const fact: TextFact = { kind: noteKind, at, node, text, place, problem, isRoutine };
        facts.push(nodes.blackBoxes.includes(node) ? toLogLine(fact, nodes) : fact);
      } else if (kind !== 'exit' || !isShown(eventIndex, node)) {
        facts.push(...readLine(line, at, nodes, connections));
      }
    }
  }
  return facts;
}

function listCrashFacts(events: readonly EventLines[], crashes: readonly RunCrash[]): LifeFact[] {
  const lastIndex = events.at(-1)?.header.i ?? 0;
  const failsAtBoot = (node: string): boolean =>
    events.some(({ header: { i: index }, lines }) => {
      const has = (kind: string): boolean => lines.some((line) => line.kind === kind && line.node === node);
      return has('boot') && (has('exit') || index === lastIndex) && !lines.some((line) => factOf(line, 'call-fault'));
    });
  return crashes.flatMap((crash) => {
    const isFirst = crash === crashes.find(({ node }) => node === crash.node);
    // If a program fails to restart, list its surviving files too, because a leftover file could be the cause.
    return readCrash(crash, isFirst && failsAtBoot(crash.node));
  });
}

/** Returns the calls that had started by the last event. `facts` supplies the faults and exits that affect them. */
function listCallFacts(
  events: readonly EventLines[],
  activity: RunActivity,
  nodes: RunNodes,
  facts: Series,
): CallFact[] {
  const { i: lastIndex = 0, atMicros: lastMicros = 0 } = events.at(-1)?.header ?? {};
  const pieces = events.flatMap(({ header: { i: index, kind, from, node, data } }) => {
    const piece = kind === 'message' ? nodes.narratorOf(from).piece?.(data) : undefined;
    return piece === undefined ? [] : [{ ...piece, index, from, to: node }];
  });
  const hasFaults = facts.some(({ kind }) => kind === 'fault');
  const notable = pieces.filter(({ isSuspicious }) => isSuspicious || !hasFaults);
  notable.sort((a, b) => Number(b.isSuspicious) - Number(a.isSuspicious));
  const pastMoment = (moment: EventMoment | undefined): Moment | undefined =>
    moment === undefined || moment.eventIndex > lastIndex ? undefined : withOrder(moment);
  const endsOfLives = [
    // A crash in the last event is a result of the violation.
    ...activity.crashes.filter(({ eventIndex }) => eventIndex < lastIndex),
    ...facts
      .filter(isLife)
      .filter(({ at, change }) => at.eventIndex < lastIndex || !('isUncaught' in change && change.isUncaught))
      .map(({ at, node }) => ({ ...at, node })),
  ];
  endsOfLives.sort((a, b) => a.eventIndex - b.eventIndex);
  return withOwnPlaces(activity.calls).flatMap((call): CallFact[] => {
    const { node, start } = call;
    const at = pastMoment(start);
    if (at === undefined || call.isWithdrawn === true) return [];
    const end = pastMoment(call.end);
    const arrival = call.arrival?.eventIndex === start.eventIndex ? at : pastMoment(call.arrival);
    const death = end
      ? undefined
      : endsOfLives.find((each) => each.node === node && each.eventIndex > start.eventIndex);
    const during = notable.filter(({ index }) => index > at.eventIndex && index <= (end?.eventIndex ?? 0));
    const request = during.find(({ from, to }) => from === node && to === call.target);
    // Mention a split reply only if it's suspicious, because the call's outcome already counts the pieces.
    const reply = during.find(({ from, to, isSuspicious }) => isSuspicious && from === call.target && to === node);
    const cuts = Object.entries({ request, reply }).flatMap(([part, piece]) =>
      piece === undefined ? [] : `${piece.to} gets the ${part} ${piece.text}`,
    );
    const isIdle =
      end === undefined &&
      death === undefined &&
      arrival !== undefined &&
      mayBlock(call, lastMicros - arrival.atMicros) &&
      !endsOfLives.some((each) => each.node === call.target && each.eventIndex >= arrival.eventIndex);
    return [{ kind: 'call', call, node, at, arrival, end, orphaned: pastMoment(death), isIdle, cuts }];
  });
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
  if (kind === 'boot' && type !== 'first') return [{ kind: 'life', at, node, change: { type: 'restart' } }];
  // These two kinds are reported when they hit a call or connection, rather than when they start.
  if (kind !== 'fault' || type === 'call-fault' || type === 'dead-connection') return [];
  const plan = data as Fault;
  // If a fault was skipped, the line's type is the reason rather than the fault kind.
  if (type !== plan.kind) return [];
  const fault = { type: 'planned', plan, definition: nodes.definitionOf(plan) } as const;
  return [{ kind: 'fault', at, node, fault, targets: nodes.targetsOf(plan), broken: findBrokenAt(at, connections) }];
}

export function readCrash({ eventIndex, atMicros, node, files }: RunCrash, listsFiles = false): LifeFact[] {
  const at = { eventIndex, atMicros, order: eventIndex + END_OF_EVENT };
  const changed = files.filter(({ before, after }) => before !== after);
  const entries = changed.filter(({ lostEntry }) => lostEntry !== undefined);
  // A rename changes two files. The new name comes first.
  entries.sort((left, right) => Number(left.before === null) - Number(right.before === null));
  const kept = files.filter(({ before, after }) => listsFiles && after !== null && after === before);
  const effects: CrashEffect[] = [
    { type: 'lost-write', files: changed.filter(({ lostEntry }) => lostEntry === undefined) },
    { type: 'lost-entry', files: entries },
    { type: 'kept-files', files: kept },
  ];
  return effects.filter((effect) => effect.files.length > 0).map((change) => ({ kind: 'life', at, node, change }));
}

/**
 * Links each statement that a database reported to the client call that sent it. Statements that were sent together all
 * link to the first of their calls.
 */
function linkStatements(facts: readonly Fact[]): Fact[] {
  const sent = new Map<string, RunCall>();
  return facts.map((fact) => {
    if (fact.kind === 'statement' && 'batch' in fact.step)
      return { ...fact, sentAs: sent.get(`${fact.node} ${fact.step.batch.id}`) };
    if (!isCall(fact) || fact.call.batch === undefined) return fact;
    const key = `${fact.call.target} ${fact.call.batch}`;
    // Batch ids are reused after the server restarts.
    if (sent.get(key)?.start.eventIndex !== fact.at.eventIndex) sent.set(key, fact.call);
    return fact;
  });
}
