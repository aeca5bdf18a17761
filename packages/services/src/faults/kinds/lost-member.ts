/** Removes a cluster member permanently, so the final checks test whether the service works without it. */
import type { AddedFaultKind } from '@barksim/authoring/internal';
import type { ProcessState } from '@barksim/processes';
import { NODES_FIELD } from '@barksim/sim-core';

const lostStates = new WeakSet<ProcessState>();

/** Shuts down a cluster member permanently. Its connections are closed, so clients notice right away. */
export const lostMember: AddedFaultKind<'lost-member'> = {
  kind: 'lost-member',
  family: 'processes',
  summary: 'one server in a cluster closes its connections, and its machine never responds again',
  source: 'terminated cloud instances and deleted pods; postgres.js #815',
  fields: [NODES_FIELD],
  needs: 'connections',
  isMomentary: true,
  impairs: ({ nodes }) => nodes,
  onShutdown: (state) => void lostStates.add(state),
  inWords: ({ nodes }, namesOf) => `${namesOf(nodes)} shuts down and never returns, so its clients must fail over`,
};

/** Whether a `lost-member` fault has hit the node with this state. */
export function isLostMember(state: ProcessState): boolean {
  return lostStates.has(state);
}
