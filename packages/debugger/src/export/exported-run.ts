/** A failing run as the export formats see it. */
import type { Failure } from '@barksim/sim-core';
import type { RunStep, StepSentence } from '../story/run-step.ts';

export interface ExportedRun {
  readonly failure: Failure;
  /** The events to export. */
  readonly steps: readonly RunStep[];
  /** All events up to the violation, for causes that are not exported. */
  readonly allSteps: readonly RunStep[];
}

/** Returns the names of the nodes that the events and the violation mention, in the order of the scenario. */
export function shownNodes(
  { violation, nodeNames }: Pick<Failure, 'violation' | 'nodeNames'>,
  steps: readonly RunStep[],
): string[] {
  const shown = new Set(violation.nodes);
  for (const { header, sentences, arrival, losses } of steps) {
    for (const name of [
      header.node,
      arrival?.from,
      ...losses.map(({ to }) => to),
      ...sentences.map(({ node }) => node),
    ])
      if (name !== undefined) shown.add(name);
  }
  return nodeNames.filter((name) => shown.has(name));
}

/** Returns the sentence without the name of its node, for a place that shows the node. */
export function predicateOf({ node, text }: StepSentence): string {
  return node !== undefined && text.startsWith(node) ? text.slice(node.length).replace(/^:? /, '') : text;
}
