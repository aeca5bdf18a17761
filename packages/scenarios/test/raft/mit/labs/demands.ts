/** Turns a lab test's timed assertions (`Demand`) into checks. */
import type { RaftState } from '@barksim/barkfs-nodes/raft';
import { at, type Check, type NodeId } from '@barksim/authoring';
import type { WorldView } from '@barksim/authoring/protocols';
import type { Demand } from './lab-settings.ts';
import { AGREEMENT, LEADER, NO_AGREEMENT, NO_LEADER, ONE_PLACE_EACH } from './property-names.ts';
import type { TesterState } from './tester.ts';

export function deadlineOf(demand: Demand, clusterSize: number, tester: NodeId): Check {
  const { atMicros } = demand;
  switch (demand.kind) {
    case 'leader':
      return at(
        atMicros,
        { name: LEADER, expected: `one leader is followed by ${demand.followers} servers, itself included` },
        (_nodes, { view }) => findMissingLeader(view, clusterSize, demand.followers) ?? true,
      );
    case 'no-leader':
      return at(
        atMicros,
        { name: NO_LEADER, expected: 'no leader has a majority, because no majority is connected' },
        (_nodes, { view }) => findMajorityLeader(view, clusterSize) ?? true,
      );
    case 'agreed':
    case 'applied':
      return at(
        atMicros,
        {
          name: AGREEMENT,
          expected:
            `${demand.by} servers apply the tester's command ${demand.sequence}` +
            (demand.kind === 'agreed' ? ', and the tester receives a reply' : ''),
        },
        (_nodes, { view }) => {
          const isKnown =
            demand.kind === 'applied' || (view.stateOf(tester) as TesterState).answeredSequence >= demand.sequence;
          const by = countApplied(view, clusterSize, tester, demand.sequence);
          if (isKnown && by >= demand.by) return true;
          return `${by} servers have applied it${isKnown ? '' : ', and the tester has no reply'}`;
        },
      );
    case 'not-applied':
      return at(
        atMicros,
        {
          name: NO_AGREEMENT,
          expected: `no server applies the tester's command ${demand.sequence}, which did not reach a majority`,
        },
        (_nodes, { view }) => {
          const by = countApplied(view, clusterSize, tester, demand.sequence);
          return by === 0 || `${by} servers have applied it`;
        },
      );
    case 'committed':
      return at(
        atMicros,
        {
          name: ONE_PLACE_EACH,
          expected: `${demand.entries} entries are committed: one per command, plus the leader's initial no-op`,
        },
        (_nodes, { view }) => {
          const highest = highestCommit(view, clusterSize);
          return highest === demand.entries || `${highest} entries are committed`;
        },
      );
  }
}

/** Number of running servers that follow the leader in its term, itself included. */
function countFollowers(view: WorldView, clusterSize: number, leader: NodeId): number {
  const { currentTerm }: RaftState = view.stateOf(leader);
  let followers = 1;
  for (let node = 0; node < clusterSize; node += 1) {
    const state: RaftState = view.stateOf(node);
    if (node !== leader && view.isUp(node) && state.leader === leader && state.currentTerm === currentTerm)
      followers += 1;
  }
  return followers;
}

function isLeader(view: WorldView, node: NodeId): boolean {
  return view.isUp(node) && (view.stateOf(node) as RaftState).role === 'leader';
}

function findMissingLeader(view: WorldView, clusterSize: number, wanted: number): string | undefined {
  let most = 0;
  for (let node = 0; node < clusterSize; node += 1) {
    if (isLeader(view, node)) most = Math.max(most, countFollowers(view, clusterSize, node));
  }
  if (most >= wanted) return undefined;
  return most === 0 ? 'there is no leader' : `the leader with the most followers has ${most}`;
}

function findMajorityLeader(view: WorldView, clusterSize: number): string | undefined {
  for (let node = 0; node < clusterSize; node += 1) {
    if (!isLeader(view, node)) continue;
    const followers = countFollowers(view, clusterSize, node);
    if (followers > clusterSize >> 1) return `${view.nameOf(node)} is leader of ${followers} servers`;
  }
  return undefined;
}

/** Number of running servers that have applied this tester command or a later one. */
function countApplied(view: WorldView, clusterSize: number, tester: NodeId, sequence: number): number {
  let count = 0;
  for (let node = 0; node < clusterSize; node += 1) {
    const { sessions }: RaftState = view.stateOf(node);
    if (view.isUp(node) && (sessions[tester - clusterSize]?.sequence ?? 0) >= sequence) count += 1;
  }
  return count;
}

function highestCommit(view: WorldView, clusterSize: number): number {
  let highest = 0;
  for (let node = 0; node < clusterSize; node += 1)
    highest = Math.max(highest, (view.stateOf(node) as RaftState).commitIndex);
  return highest;
}
