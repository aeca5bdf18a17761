/** Roles that faults of a Raft scenario can target. A role is resolved when the fault starts. */
import type { NodeView } from '@barksim/authoring';
import type { Role } from '@barksim/authoring/faults';
import { isVoter, lastLogIndex, type RaftState } from '@barksim/barkfs-nodes/raft';

type Server = NodeView<RaftState>;

export const raftRoles: Readonly<Record<string, Role>> = {
  leader: ({ n }) => findLeader(n),
  /** The most likely next leader. */
  'best-follower': ({ n }) => findHighest(votingFollowers(n), lastLogIndex),
  /** It must not become the next leader if it lacks committed entries. */
  'worst-follower': ({ n }) => findHighest(votingFollowers(n), (state) => -lastLogIndex(state)),
};

/** Late messages arrive once this has changed. */
export function raftEpoch({ role, currentTerm }: RaftState): string {
  return `${role} ${currentTerm}`;
}

/** Returns the running leader with the latest term. */
export function findLeader(servers: readonly Server[]): Server | undefined {
  const leaders = servers.filter(({ isUp, state }) => isUp && state.role === 'leader');
  return findHighest(leaders, ({ currentTerm }) => currentTerm);
}

function votingFollowers(servers: readonly Server[]): Server[] {
  return servers.filter(({ id, isUp, state }) => isUp && state.role !== 'leader' && isVoter(state.configuration, id));
}

/** Of equal servers, returns the first. */
function findHighest(servers: readonly Server[], valueOf: (state: RaftState) => number): Server | undefined {
  return servers.toSorted((one, other) => valueOf(other.state) - valueOf(one.state))[0];
}
