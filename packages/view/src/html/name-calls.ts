/** Relabels the events and arrows in a run's diagram, so that they describe requests rather than raw packets. */
import { addToGroup } from '@barksim/checkers/internal';
import {
  shortened,
  type EventSentence,
  type OverviewEvent,
  type RunMessage,
  type RunOverview,
} from '@barksim/debugger';
import { hasReplicas } from '../page/grids/logs.ts';

const MAX_TITLE = 100;

export function withCallNames(run: RunOverview): RunOverview {
  const sentences = new Map<number, EventSentence[]>();
  const arrows = new Map<number, string>();
  const isProtocol = hasReplicas(run);
  const isReplica = (node: string): boolean => (run.replicas[run.nodeNames.indexOf(node)]?.length ?? 0) > 0;
  for (const call of run.activity.calls) {
    const { node, target, start, arrival, end } = call;
    const title = shortened(call.title, MAX_TITLE);
    const addSentence = (index: number, subject: string, text: string): void => {
      addToGroup(sentences, index, { node: subject, text, call: call.id });
    };
    if (call.isLocal === true) {
      addSentence(start.eventIndex, node, `${node}: ${title}`);
      continue;
    }
    if (call.isPushed === true) {
      addSentence(start.eventIndex, node, `${node} ${title} from ${target}`);
      continue;
    }
    // In an unrecognized protocol, the title is just raw bytes, and the next bytes received may not be the reply.
    const labelsArrows = !isProtocol || call.replies !== 'unknown';
    addSentence(start.eventIndex, node, `${node} sends to ${target}: ${title}`);
    if (arrival !== undefined) {
      addSentence(arrival.eventIndex, target, `${target} receives from ${node}: ${title}`);
      if (labelsArrows) arrows.set(arrival.eventIndex, title);
    }
    if (end !== undefined) {
      addSentence(end.eventIndex, node, `${node}: ${title} -> ${end.outcome}`);
      // A call that expects no reply ends in an event triggered by another message, whose arrow must keep its label.
      const isReply =
        end.eventIndex !== start.eventIndex && run.events[end.eventIndex - run.events[0]!.index]?.type !== 'udp';
      if (isReply && labelsArrows) arrows.set(end.eventIndex, isProtocol ? `${end.outcome} for ${title}` : end.outcome);
    }
  }
  const rename = (messages: readonly RunMessage[]): RunMessage[] =>
    messages.map((message) => ({ ...message, name: nameDatagram(message.name, run.nodeNames) }));
  const events = run.events.map((event): OverviewEvent => {
    const { index, isMinor, arrival } = event;
    // For arrows between replicas, the narrator's label takes precedence over the call's title.
    const isNamed = arrival && arrival.name !== event.type && isReplica(arrival.from) && isReplica(arrival.to);
    return {
      ...event,
      ...(isProtocol && { losses: rename(event.losses), routineLosses: rename(event.routineLosses) }),
      ...(isMinor && sentences.has(index) && { sentences: sentences.get(index)! }),
      ...(arrival && !isNamed && arrows.has(index) && { arrival: { ...arrival, name: arrows.get(index)! } }),
      ...(isProtocol && arrival && event.type === 'udp' && { arrival: rename([arrival])[0]! }),
    };
  });
  return { ...run, events, lastSent: rename(run.lastSent) };
}

/**
 * Returns the label for a datagram. `name` is either a label from `Narrator.message`, which is kept, or the datagram's
 * content. A JSON object is labeled with its type, or with its first string value that isn't a node name
 * (`request-vote`, say).
 */
function nameDatagram(name: string, nodeNames: readonly string[]): string {
  const strings = name.startsWith('{') ? [...name.matchAll(/:\s*"([^"]+)"/g)].map(([, text]) => text!) : [];
  return strings.find((text) => !nodeNames.includes(text)) ?? name.replace(/^(\S+) \{.*/, '$1');
}
