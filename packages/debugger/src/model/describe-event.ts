/** Turns the trace lines of an event into a `RunEvent`. Needs no states, and is therefore fast. */
import type { Fault, TimelineEvent, TraceLine } from '@barksim/sim-core';
import { describeFault } from '../rendering/fault-text.ts';
import type { MessageFates } from './message-fates.ts';
import type { EventSentence, RunEvent, RunMessage } from './run-event.ts';
import type { RunNodes } from './run-nodes.ts';
import { describeValue } from './short-texts.ts';

/** Event 0, without the lines of the boot. */
export const START: TimelineEvent = {
  index: 0,
  atMicros: 0,
  header: { i: 0, atMicros: 0, kind: 'start' },
  lines: [],
  change: undefined,
};

/** Most events share this list, which makes a long run faster to pass to the page. */
const NO_MESSAGES: readonly RunMessage[] = [];

/** If there are no sentences about the event, describes it in general. */
export function toRunEvent(
  nodes: RunNodes,
  fates: MessageFates,
  event: TimelineEvent,
  sentences: readonly EventSentence[] | undefined,
): RunEvent {
  const { index, atMicros, header, lines } = event;
  const { kind, type, node } = header;
  const messageOf = (line: TraceLine): RunMessage => ({
    from: line.from!,
    to: line.to ?? line.node!,
    name: nodes.nameMessage(line),
  });
  const lost = fates.lostAmong(lines);
  const listLost = (isRoutine: boolean): readonly RunMessage[] =>
    lost.length === 0 ? NO_MESSAGES : lost.filter((line) => nodes.isRoutine(line) === isRoutine).map(messageOf);
  const notes = lines.filter((line) => line.kind === 'note' && line.type !== 'detail');
  return {
    index,
    atMicros,
    kind,
    type,
    node,
    cause: event.cause?.index,
    arrival: kind === 'message' ? messageOf(header) : undefined,
    sentences: sentences ?? [describeInGeneral(nodes, event)],
    isMinor: sentences === undefined,
    losses: listLost(false),
    routineLosses: listLost(true),
    output: notes.length === 0 ? undefined : notes.map(({ data }) => String(data)).join('\n'),
  };
}

/** Says what an event was, and what its node sent. */
export function describeInGeneral(nodes: RunNodes, event: TimelineEvent): EventSentence {
  const { index: eventIndex, atMicros, header, lines } = event;
  const { node } = header;
  if (node === undefined) return { eventIndex, atMicros, text: describeSystemEvent(nodes, header) };
  const sent = nodes.listSent(node, lines);
  const text = `${node} ${describeHandling(nodes, header)}${sent === '' ? '' : `, and sends ${sent}`}`;
  return { eventIndex, atMicros, node, text };
}

function describeHandling(nodes: RunNodes, header: TraceLine): string {
  const { kind, node, from, type } = header;
  if (kind !== 'message') return kind === 'sync' ? 'ends a sync' : `handles ${type ?? kind}`;
  const name = nodes.nameMessage(header);
  return from === node ? `handles its own ${name}` : `receives ${name} from ${from}`;
}

function describeSystemEvent({ names }: RunNodes, { kind, type, data }: TraceLine): string {
  if (kind === 'start') return 'start: all nodes have booted';
  if (kind === 'fault') return faultInWords(data as Fault, names);
  if (kind === 'heal') return `Fault ${type} ends`;
  return kind === 'deadline' ? `The deadline of ${type} passes` : `${kind} ${type}`;
}

/** Such as `Fault crash: nodes n1, until 1.500000s`. */
export function faultInWords(fault: Fault, nodeNames: readonly string[]): string {
  return `Fault ${fault.kind}: ${describeFault(fault, nodeNames, describeValue)}`;
}
