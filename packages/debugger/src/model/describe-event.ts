/** Converts an event's trace lines to a `RunEvent`. This is fast, because it doesn't need node state. */
import {
  describeCallFault,
  type CallFaultFact,
  type Fault,
  type FaultDefinition,
  type Target,
  type TimelineEvent,
  type TraceLine,
} from '@barksim/sim-core';
import { describeFault, joinFaultText } from '../rendering/fault-text.ts';
import type { MessageFates } from './message-fates.ts';
import type { EventSentence, RunEvent, RunMessage } from './run-event.ts';
import type { RunNodes } from './run-nodes.ts';
import { factOf } from './trace-facts.ts';

/** An empty list that most events share, which makes a long run faster to transfer to the HTML viewer. */
const NO_MESSAGES: readonly RunMessage[] = [];

/** Builds a `RunEvent`, with a generic description by default. Pass the result to `withLosses` to add lost messages. */
export function toRunEvent(nodes: RunNodes, event: TimelineEvent, sentences?: readonly EventSentence[]): RunEvent {
  const { index, atMicros, header, lines, cause } = event;
  const { kind, type, node, data } = header;
  const notes = lines.filter((line) => line.kind === 'note' && line.type !== 'detail');
  const faultedCalls = notes.flatMap((note) => factOf(note, 'call-fault')?.kind ?? []);
  return {
    index,
    atMicros,
    kind,
    type,
    node,
    cause: cause?.index,
    sentences: sentences ?? [describeInGeneral(nodes, event)],
    isMinor: sentences === undefined,
    losses: NO_MESSAGES,
    routineLosses: NO_MESSAGES,
    ...(kind === 'message' && { arrival: toRunMessage(nodes, header) }),
    ...(kind === 'message' && nodes.isRoutineEvent(header) && { isRoutineArrival: true }),
    ...((kind === 'fault' || kind === 'heal') && { targets: nodes.targetsOf(data as Fault) }),
    ...(faultedCalls.length > 0 && { faultedCalls }),
    ...(notes.length > 0 && { output: notes.map((note) => String(note.data)).join('\n') }),
  };
}

/** Adds the messages that the event sent and that were lost, either immediately or later. */
export function withLosses<Event extends RunEvent>(nodes: RunNodes, fates: MessageFates, event: Event): Event {
  const lost = fates.lostIn(event.index);
  if (lost.length === 0) return event;
  const list = (isRoutine: boolean): RunMessage[] =>
    lost.filter((line) => nodes.isRoutine(line) === isRoutine).map((line) => toRunMessage(nodes, line));
  return { ...event, losses: list(false), routineLosses: list(true) };
}

export function toRunMessage(nodes: RunNodes, line: TraceLine): RunMessage {
  return { from: line.from!, to: line.to ?? line.node!, name: nodes.nameMessage(line) };
}

/** Returns a generic description: what the node handled and what it sent. */
function describeInGeneral(nodes: RunNodes, { header, lines }: TimelineEvent): EventSentence {
  const { node } = header;
  if (node === undefined) return { text: describeSystemEvent(nodes, header) };
  const sent = nodes.listSent(node, lines);
  return { node, text: `${node} ${describeHandling(nodes, header)}${sent === '' ? '' : ` and sends ${sent}`}` };
}

function describeHandling(nodes: RunNodes, header: TraceLine): string {
  const { kind, node, from, type } = header;
  if (kind !== 'message') return kind === 'sync' ? 'finishes a sync' : `handles ${type ?? kind}`;
  const name = nodes.nameMessage(header);
  return from === node ? `handles its own ${name}` : `receives ${name} from ${from}`;
}

function describeSystemEvent(nodes: RunNodes, { kind, type, data }: TraceLine): string {
  if (kind === 'start') return 'start: the nodes boot';
  if (kind === 'fault' && type !== (data as Fault).kind)
    return `The ${(data as Fault).kind} fault is skipped (${type!.replaceAll('-', ' ')})`;
  if (kind === 'fault') return faultInWords(data as Fault, nodes.names, nodes.definitionOf(data as Fault));
  if (kind === 'heal') return `The ${type} fault ends`;
  return kind === 'deadline' ? `barksim checks ${type}` : `${kind} ${type}`;
}

/** Describes a fault, such as `Fault (crash) on n1 until 1.500000s`. */
export function faultInWords(
  fault: Fault,
  nodeNames: readonly string[],
  definition: FaultDefinition | undefined,
): string {
  const namesOf = (targets: readonly Target[]): string =>
    targets.map((target) => (typeof target === 'number' ? nodeNames[target] : target)).join(', ');
  const words = definition?.inWords?.(fault, namesOf);
  if (words !== undefined) return `Fault (${fault.kind}): ${words}`;
  const details = joinFaultText(describeFault(fault, nodeNames));
  return `Fault (${fault.kind}) ${details}`.trimEnd();
}

/** Describes a fault on a call, such as `Fault: shop is killed right after write orders.json`. */
export function callFaultInWords(node: string, fault: CallFaultFact): string {
  return `Fault: ${node} ${describeCallFault(fault)}`;
}
