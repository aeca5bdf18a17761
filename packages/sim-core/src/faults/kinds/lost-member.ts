/** Removes a cluster member permanently, so the final checks test whether the system works without it. */
import { shutDown } from '../../engine/node/node-life.ts';
import { NODES_FIELD, type Target } from '../../values/fault-data.ts';
import type { Micros } from '../../values/time.ts';
import type { FaultDefinition } from '../fault-definition.ts';

/** Shuts nodes down permanently. A process's connections are closed, so its clients notice right away. */
export interface LostMemberFault {
  readonly kind: 'lost-member';
  readonly nodes: readonly Target[];
  readonly at: Micros;
}

export const lostMember: FaultDefinition<LostMemberFault> = {
  kind: 'lost-member',
  family: 'processes',
  summary: 'a server closes its connections, and its machine never responds again',
  source: 'terminated cloud instances and deleted pods; postgres.js #815',
  fields: [NODES_FIELD],
  isMomentary: true,
  impairs: ({ nodes }) => nodes,
  inWords: ({ nodes }, namesOf) =>
    `${namesOf(nodes)} ${nodes.length > 1 ? 'shut down and never return' : 'shuts down and never returns'}`,
  begin(_fault, nodes, world) {
    world.results.tally.sometimes('effect/lost-member');
    for (const node of nodes) shutDown(node, world);
  },
};
