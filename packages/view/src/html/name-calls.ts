/** Describes the events of a service by their calls, where they would only speak of packets. */
import { shortened, type OverviewEvent, type RunOverview } from '@barksim/debugger';

const MAX_TITLE = 100;

export function withCallNames(run: RunOverview): RunOverview {
  const sentences = new Map<number, { node: string; text: string }[]>();
  const arrows = new Map<number, string>();
  const tell = (index: number, node: string, text: string): void => {
    sentences.set(index, [...(sentences.get(index) ?? []), { node, text: `${node} ${text}` }]);
  };
  for (const { protocol, node, target, title: whole, start, arrival, end } of run.activity.calls) {
    const title = shortened(whole, MAX_TITLE);
    if (protocol === 'file') {
      tell(start.eventIndex, node, `calls ${title}`);
      continue;
    }
    tell(start.eventIndex, node, `sends ${title} to ${target}`);
    if (arrival !== undefined) {
      tell(arrival.eventIndex, target, `receives ${title} from ${node}`);
      arrows.set(arrival.eventIndex, title);
    }
    if (end !== undefined) {
      tell(end.eventIndex, node, `gets ${end.outcome} for ${title}`);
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
