/** Roles that faults of a Raft scenario can target. A role is resolved when the fault starts. */
import { isVoter, lastLogIndex, type RaftState } from '@barksim/barkfs-nodes/raft';
import type { NodeId } from '@barksim/authoring';
import type { WorldView } from '@barksim/authoring/observers';

export type RaftRoleName = 'leader' | 'best-follower' | 'worst-follower';

export function raftRoles(clusterSize: number): Record<RaftRoleName, (view: WorldView) => NodeId | undefined> {
  return {
    /** The running leader with the latest term. */
    leader: (view) => findLeader(view, clusterSize),
    /** The voter with the longest log, which is the most likely next leader. */
    'best-follower': (view) => findFollower(view, clusterSize, true),
    /** The voter with the shortest log, which must not become the next leader if it lacks committed entries. */
    'worst-follower': (view) => findFollower(view, clusterSize, false),
  };
}

function findLeader(view: WorldView, clusterSize: number): NodeId | undefined {
  let leader: NodeId | undefined;
  let leaderTerm = -1;
  for (let node = 0; node < clusterSize; node += 1) {
    const state: RaftState = view.stateOf(node);
    if (!view.isUp(node) || state.role !== 'leader' || state.currentTerm <= leaderTerm) continue;
    leader = node;
    leaderTerm = state.currentTerm;
  }
  return leader;
}

function findFollower(view: WorldView, clusterSize: number, wantsLongest: boolean): NodeId | undefined {
  let found: NodeId | undefined;
  let foundLast = 0;
  for (let node = 0; node < clusterSize; node += 1) {
    const state: RaftState = view.stateOf(node);
    if (!view.isUp(node) || state.role === 'leader' || !isVoter(state.configuration, node)) continue;
    const last = lastLogIndex(state);
    if (found !== undefined && (wantsLongest ? last <= foundLast : last >= foundLast)) continue;
    found = node;
    foundLast = last;
  }
  return found;
}
