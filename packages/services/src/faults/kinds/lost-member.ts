/** The only drawn fault that never ends. The checks at the end of its run judge the service without the member. */
import type { AddedFaultKind } from '@barksim/authoring/internal';
import type { ProcessState } from '@barksim/processes';
import { NODES_FIELD } from '@barksim/sim-core';

const lostStates = new WeakSet<ProcessState>();

/** The connections close first, so that clients need no timeout to notice. `dead-connection` tests that. */
export const lostMember: AddedFaultKind<'lost-member'> = {
  kind: 'lost-member',
  family: 'processes',
  summary: 'a member of a replicated server closes its connections, and its machine never answers again',
  source: 'cloud instances that are terminated, and pods that are deleted; postgres.js #815',
  fields: [NODES_FIELD],
  needs: 'connections',
  isMomentary: true,
  impairs: ({ nodes }) => nodes,
  onShutdown: (state) => void lostStates.add(state),
  inWords: ({ nodes }, namesOf) => `${namesOf(nodes)} shuts down and never returns, so its clients must fail over`,
};

/** Whether the fault `lost-member` has hit the node with this state. */
export function isLostMember(state: ProcessState): boolean {
  return lostStates.has(state);
}
