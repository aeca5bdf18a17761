/** Finds a run's turning points: the few events, such as elections, whose descriptions have the top `importance`. */
import type { NodeSentence } from './run-event.ts';
import type { RunModel } from './run-model.ts';

/** Number of events whose states are in memory at once. */
const WINDOW_SIZE = 20_000;

export function isTurningPoint({ importance }: NodeSentence): boolean {
  return importance === 3;
}

/** Replays the whole run and returns its most important events, such as elections. Throws if a narrator fails. */
export function findTurningPoints(model: RunModel): NodeSentence[] {
  const { totalEvents } = model.timeline;
  const found: NodeSentence[] = [];
  for (let first = 1; first <= totalEvents; first += WINDOW_SIZE) {
    const { sentences } = model.narrate(first, Math.min(totalEvents, first + WINDOW_SIZE - 1));
    found.push(...sentences.filter(isTurningPoint));
  }
  const [problem] = model.nodes.narratorProblems.values();
  if (problem !== undefined) throw new Error(problem);
  return found;
}
