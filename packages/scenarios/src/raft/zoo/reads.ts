/** Known bugs in linearizable reads and leases. */
import { majorityIndex } from '@barksim/barkfs-nodes/raft';
import { withHost } from '../../wrappers.ts';
import {
  LEADS_WITH_QUORUM,
  LEASE_EXCLUSIVE,
  LEASES_USED,
  LINEARIZABLE,
  READ_FRESHNESS,
  READS_CONFIRMED,
  READS_SERVED,
  READS_UP_TO_DATE,
  READS_WITHIN_LEASE,
  ROUNDS_OF_THIS_TERM,
} from '../properties/property-names.ts';
import { raftBug, type PlantedRaftBug } from './planted-raft-bug.ts';

export const readBugs: readonly PlantedRaftBug[] = [
  raftBug({
    id: 'Q1',
    summary: 'a leader serves reads without confirming that it is still the leader',
    source: 'etcd #741, Consul #54, d-engine #381',
    expectedProperties: [LINEARIZABLE, READ_FRESHNESS, READS_WITHIN_LEASE, READS_UP_TO_DATE, READS_CONFIRMED],
    needs: ['partition'],
    rules: { isReadConfirmed: () => true },
  }),
  raftBug({
    id: 'Q3',
    summary: 'a read relies on a leadership check that started before it arrived',
    source: 'etcd #20418, fixed in #21399',
    expectedProperties: [LINEARIZABLE, READ_FRESHNESS, READS_WITHIN_LEASE, READS_UP_TO_DATE, READS_CONFIRMED],
    needs: ['clock', 'partition'],
    rules: { roundOfRead: (state) => state.readRound },
  }),
  raftBug({
    id: 'Q5',
    summary: 'a follower serves reads at its own commit index',
    source: 'Xraft-KV #39, #40',
    expectedProperties: [LINEARIZABLE, READ_FRESHNESS, READS_UP_TO_DATE],
    needs: ['partition'],
    wrap: withHost((host, state) => ({
      send(to, message) {
        if (message.type !== 'read-index-request') return host.send(to, message);
        host.send(host.id, { ...message, type: 'read-index-reply', index: state.commitIndex });
      },
    })),
  }),
  raftBug({
    id: 'Q7',
    summary: 'leases make no allowance for clock drift',
    source: 'TiKV #964, #1127',
    expectedProperties: [LINEARIZABLE, READ_FRESHNESS, LEASE_EXCLUSIVE, READS_CONFIRMED],
    needs: ['clock', 'partition'],
    rules: { leaseMicros: (options) => options.electionTimeoutMinMicros - 1 },
  }),
  raftBug({
    id: 'Q9',
    summary: 'a leader keeps its lease during a leadership transfer',
    source: 'raft-rs #234, openraft #1747',
    expectedProperties: [LINEARIZABLE, READ_FRESHNESS, READS_WITHIN_LEASE],
    needs: ['transfer', 'delay'],
    rules: { holdsLease: (state, nowMicros) => nowMicros < state.leaseUntilMicros },
  }),
  raftBug({
    id: 'Q11',
    summary: 'before a read, a leader takes a reply from a later term as confirmation that it is still the leader',
    source: 'hashicorp/raft #666',
    expectedProperties: [LINEARIZABLE, READ_FRESHNESS, 'raft/later-term-adopted', READS_CONFIRMED, LEADS_WITH_QUORUM],
    needs: ['partition'],
    rules: {
      meaningOfRoundReply: (state, reply) =>
        reply.term >= state.currentTerm && state.role === 'leader' ? 'confirmed' : 'old',
    },
  }),
  raftBug({
    id: 'Q12',
    summary: 'a follower serves a read before it has applied the entries up to the read index',
    source: 'a textbook mutation of dissertation 6.4',
    expectedProperties: [LINEARIZABLE, READ_FRESHNESS, READS_UP_TO_DATE],
    needs: [],
    rules: { isReadable: (_state, read) => read.index >= 0 },
  }),
  raftBug({
    id: 'Q14',
    summary: 'a node that has moved to a later term still tells the old leader that it may serve reads',
    source: 'a real bug in our Raft',
    // LINEARIZABLE would fail in about one in 6,000 seeds.
    expectedProperties: [ROUNDS_OF_THIS_TERM, LEASE_EXCLUSIVE, READS_CONFIRMED],
    needs: ['delay', 'crash'],
    rules: { roundToConfirm: (_state, asked) => asked.round },
  }),
  raftBug({
    id: 'Q16',
    summary: 'in a joint configuration, a leader serves reads without hearing from a majority of the old voters',
    source: 'a variant of M19 and M20',
    expectedProperties: [READS_CONFIRMED, READS_UP_TO_DATE, LINEARIZABLE, READ_FRESHNESS, LEASE_EXCLUSIVE],
    needs: ['membership'],
    rules: { confirmedRound: (state) => majorityIndex(state.configuration.voters, state.answeredRounds) },
  }),
  raftBug({
    id: 'Q18',
    summary: 'a leader never uses its lease',
    source: 'a textbook mutation of dissertation 6.4.1',
    expectedProperties: [LEASES_USED],
    needs: [],
    rules: { holdsLease: () => false },
  }),
  raftBug({
    id: 'Q20',
    summary: "a delayed duplicate of a client's read replaces its next read, which is never answered",
    source: 'a real bug in our Raft, found by a property check',
    expectedProperties: [READS_SERVED],
    needs: ['duplication'],
    rules: { isLateCopy: () => false },
  }),
  raftBug({
    id: 'Q22',
    summary: 'a follower serves a read only after it has applied one more entry than necessary',
    source: 'a textbook mutation of dissertation 6.4',
    expectedProperties: [READS_SERVED],
    needs: [],
    rules: { isReadable: (state, read) => read.index >= 0 && state.lastApplied > read.index },
  }),
];
