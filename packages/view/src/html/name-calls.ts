/** Describes the events of a service by their calls, where they would only speak of packets. */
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
    const tell = (index: number, teller: string, text: string): void => {
      sentences.set(index, [...(sentences.get(index) ?? []), { node: teller, text, call: call.id }]);
    };
    if (call.isLocal === true) {
      tell(start.eventIndex, node, `${node}: ${title}`);
      continue;
    }
    if (call.isPushed === true) {
      tell(start.eventIndex, node, `${node} ${title} from ${target}`);
      continue;
    }
    // The title of such a call is raw bytes, and the next bytes need not be its reply.
    const namesArrows = !isProtocol || call.replies !== 'unknown';
    tell(start.eventIndex, node, `${node} sends to ${target}: ${title}`);
    if (arrival !== undefined) {
      tell(arrival.eventIndex, target, `${target} receives from ${node}: ${title}`);
      if (namesArrows) arrows.set(arrival.eventIndex, title);
    }
    if (end !== undefined) {
      tell(end.eventIndex, node, `${node}: ${title} -> ${end.outcome}`);
      // A call without a reply ends in the event that another message has begun.
      const isReply =
        end.eventIndex !== start.eventIndex && run.events[end.eventIndex - run.events[0]!.index]?.type !== 'udp';
      if (isReply && namesArrows) arrows.set(end.eventIndex, isProtocol ? `${end.outcome} for ${title}` : end.outcome);
    }
  }
  const rename = (messages: readonly RunMessage[]): RunMessage[] =>
    messages.map((message) => ({ ...message, name: nameDatagram(message.name, run.nodeNames) }));
  const events = run.events.map((event): OverviewEvent => {
    const { index, isMinor, arrival } = event;
    // Between replicas, a call names only the arrows for which the narrator has no name.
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
 * Keeps the name that a narrator has given to a datagram. Without one, `name` shows its content. A JSON object is then
 * named by its type, or by its first string that is not the name of a node, such as `request-vote`.
 */
function nameDatagram(name: string, nodeNames: readonly string[]): string {
  const strings = name.startsWith('{') ? [...name.matchAll(/:\s*"([^"]+)"/g)].map(([, text]) => text!) : [];
  return strings.find((text) => !nodeNames.includes(text)) ?? name.replace(/^(\S+) \{.*/, '$1');
}
