/** The turning points of a run, such as elections: what its narrators say about it in a few sentences. */
import type { NodeSentence } from './run-event.ts';
import type { RunModel } from './run-model.ts';

/** Number of events whose states are in memory at once. */
const WINDOW_SIZE = 20_000;

export function isTurningPoint({ importance }: NodeSentence): boolean {
  return importance === 3;
}

/** Executes the whole run. Throws if a narrator fails. */
export function tellTurningPoints(model: RunModel): NodeSentence[] {
  const { totalEvents } = model.timeline;
  const told: NodeSentence[] = [];
  for (let first = 1; first <= totalEvents; first += WINDOW_SIZE) {
    const { sentences } = model.narrate(first, Math.min(totalEvents, first + WINDOW_SIZE - 1));
    told.push(...sentences.filter(isTurningPoint));
  }
  const [problem] = model.nodes.narratorProblems.values();
  if (problem !== undefined) throw new Error(problem);
  return told;
}
