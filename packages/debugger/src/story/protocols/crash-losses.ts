/** Tells the writes that crashes have lost, in the story of a protocol. */
import type { TimelineEvent } from '@barksim/sim-core';
import type { RunActivity } from '../../model/run-activity.ts';
import type { PlacedSentence } from '../../model/run-event.ts';
import { factOf } from '../../model/trace-facts.ts';
import { describeLostWrites } from '../../rendering/lost-writes.ts';
import { readCrash } from '../services/facts.ts';
import { tellLife } from '../services/tell-lives.ts';

const MAX_NODES = 3;

/** Tells the last loss of each of the nodes among the events. If there are many, tells the latest ones. */
export function describeCrashLosses(
  events: readonly TimelineEvent[],
  { crashes }: RunActivity,
  nodes: readonly string[],
): PlacedSentence[] {
  const lastIndex = events.at(-1)?.index ?? 0;
  const ofProcesses = crashes
    .filter(({ eventIndex }) => eventIndex <= lastIndex)
    .flatMap((crash) => readCrash(crash, false))
    .map((fact) => ({
      ...tellLife(fact),
      node: fact.node,
      eventIndex: fact.at.eventIndex,
      atMicros: fact.at.atMicros,
    }));
  const ofStateMachines = events.flatMap(({ index: eventIndex, atMicros, lines }) =>
    lines.flatMap((line) => {
      const { writes } = factOf(line, 'lost-writes') ?? {};
      const node = line.node!;
      return writes === undefined ? [] : { text: `${node} ${describeLostWrites(writes)}`, node, eventIndex, atMicros };
    }),
  );
  const all = [...ofProcesses, ...ofStateMachines];
  return nodes
    .map((name) => {
      const own = all.filter(({ node }) => node === name);
      // One crash may lose both data and a name.
      return own.filter(({ eventIndex }) => eventIndex === own.at(-1)!.eventIndex);
    })
    .filter((told) => told.length > 0)
    .sort(([one], [other]) => one!.eventIndex - other!.eventIndex)
    .slice(-MAX_NODES)
    .flatMap((told) => told.map((sentence) => ({ ...sentence, isLostWrite: true })));
}
