/** Known bugs in leadership transfer. */
import { NOBODY, lastLogIndex } from '@barksim/barkfs-nodes/raft';
import {
  STANDS_WHEN_ASKED,
  TRANSFER_CARRIED_OUT,
  TRANSFER_TARGET_CAUGHT_UP,
  TRANSFER_TARGET_STANDS,
  TRANSFER_TARGET_VOTES,
} from '../properties/property-names.ts';
import { raftBug, type PlantedRaftBug } from './planted-raft-bug.ts';

export const transferBugs: readonly PlantedRaftBug[] = [
  raftBug({
    id: 'T1',
    summary: 'leadership is transferred to a node that has not caught up',
    source: 'redpanda #2606',
    expectedProperties: [TRANSFER_TARGET_CAUGHT_UP],
    needs: ['transfer'],
    rules: { isReadyToLead: () => true },
  }),
  raftBug({
    id: 'T2',
    summary: "every TimeoutNow starts an election, regardless of its term or the node's role",
    source: 'a textbook mutation of dissertation 3.10; raft-rs #234',
    expectedProperties: ['raft/role-transitions', STANDS_WHEN_ASKED],
    needs: ['transfer', 'delay'],
    rules: { acceptsTimeoutNow: () => true },
  }),
  raftBug({
    id: 'T3',
    summary: 'leadership is transferred to a node that is not a voter',
    source: 'TiKV #4045, openraft #1805',
    expectedProperties: [TRANSFER_TARGET_VOTES, TRANSFER_TARGET_CAUGHT_UP],
    needs: ['transfer', 'membership'],
    rules: { mayTransferTo: (state, target) => state.transferTarget === NOBODY && target !== state.self },
  }),
  raftBug({
    id: 'T4',
    summary: 'a leader never sends TimeoutNow to the transfer target',
    source: 'a textbook mutation of dissertation 3.10, step 2',
    expectedProperties: [TRANSFER_CARRIED_OUT],
    needs: ['transfer'],
    rules: { isReadyToLead: () => false },
  }),
  raftBug({
    id: 'T6',
    summary: 'a leader accepts client requests during a leadership transfer',
    source: 'a textbook mutation of dissertation 3.10, step 1',
    expectedProperties: [TRANSFER_CARRIED_OUT],
    needs: ['transfer'],
    rules: { acceptsProposals: () => true },
  }),
  raftBug({
    id: 'T8',
    summary: "a transfer target starts an election only if its log is longer than the leader's",
    source: 'a textbook mutation of dissertation 3.10, step 3',
    expectedProperties: [TRANSFER_TARGET_STANDS],
    needs: ['transfer'],
    rules: {
      acceptsTimeoutNow: (state, message) =>
        message.term === state.currentTerm && state.role === 'follower' && lastLogIndex(state) > message.lastLogIndex,
    },
  }),
  raftBug({
    id: 'T10',
    summary: 'a leader ignores requests to transfer leadership',
    source: 'a textbook mutation of dissertation 3.10',
    expectedProperties: [TRANSFER_CARRIED_OUT],
    needs: ['transfer'],
    rules: { mayTransferTo: () => false },
  }),
];
