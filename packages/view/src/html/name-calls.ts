/** Describes the events of a service by their calls, where they would only speak of packets. */
import { shortened, type EventSentence, type OverviewEvent, type RunOverview } from '@barksim/debugger';

const MAX_TITLE = 100;

export function withCallNames(run: RunOverview): RunOverview {
  const sentences = new Map<number, EventSentence[]>();
  const arrows = new Map<number, string>();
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
    tell(start.eventIndex, node, `${node} sends to ${target}: ${title}`);
    if (arrival !== undefined) {
      tell(arrival.eventIndex, target, `${target} receives from ${node}: ${title}`);
      arrows.set(arrival.eventIndex, title);
    }
    if (end !== undefined) {
      tell(end.eventIndex, node, `${node}: ${title} -> ${end.outcome}`);
      arrows.set(end.eventIndex, end.outcome);
    }
  }
  const events = run.events.map((event): OverviewEvent => {
    const { index, isMinor, arrival } = event;
    return {
      ...event,
      ...(isMinor && sentences.has(index) && { sentences: sentences.get(index)! }),
      ...(arrival !== undefined && arrows.has(index) && { arrival: { ...arrival, name: arrows.get(index)! } }),
    };
  });
  return { ...run, events };
}
