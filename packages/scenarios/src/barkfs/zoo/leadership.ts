/** Known bugs in how leadership moves from one master to another. */
import type { LeadingState, MasterState } from '@barksim/barkfs-nodes/barkfs';
import { aroundEvents } from '../../wrappers.ts';
import {
  COMES_TO_REST,
  CORE_CONVERGES,
  DURABILITY,
  LIVE_CHUNKS_KEPT,
  MASTERS_AGREE,
  NAMESPACE_LINEARIZABLE,
  NO_STALE_PARTICIPATION,
  REDUNDANCY,
  REPLICATION_RESTORED,
  REPORTS_TRUE,
  SERVERS_REGISTERED,
  UNIQUE_PRIMARY,
  USABLE_AGAIN,
} from '../properties/property-names.ts';
import { barkfsBug, type PlantedBarkfsBug } from './planted-barkfs-bug.ts';

export const leadershipBugs: readonly PlantedBarkfsBug[] = [
  barkfsBug({
    id: 'B43',
    summary: 'a new leader grants a lease while one granted by the previous leader is still valid',
    source: 'GFS §3.1',
    expectedProperties: [UNIQUE_PRIMARY],
    needs: ['crash or partition'],
    masterRules: { earlierLeaseExpiry: (now) => now },
  }),
  barkfsBug({
    id: 'L1',
    summary: 'a deposed leader keeps answering queries',
    source: 'etcd #741',
    expectedProperties: [
      NAMESPACE_LINEARIZABLE,
      LIVE_CHUNKS_KEPT,
      UNIQUE_PRIMARY,
      DURABILITY,
      REDUNDANCY,
      REPORTS_TRUE,
    ],
    needs: ['partition'],
    masterRules: { needsConfirmation: () => false },
  }),
  barkfsBug({
    id: 'L2',
    summary: 'a re-elected master reuses leases and replica locations from its previous term',
    source: 'a textbook mutation: volatile state that outlives a term',
    expectedProperties: [
      UNIQUE_PRIMARY,
      NO_STALE_PARTICIPATION,
      SERVERS_REGISTERED,
      REPLICATION_RESTORED,
      USABLE_AGAIN,
      CORE_CONVERGES,
      COMES_TO_REST,
      // The master may resume version changes for chunks that no longer exist.
      'node/no-exception',
    ],
    needs: ['partition or delay'],
    wrapMaster: aroundEvents((handle, host, state: MasterState & { lastLeading?: LeadingState }) => {
      const before = state.leading;
      handle(host);
      if (before !== null && state.leading === null) state.lastLeading = before;
      if (before !== null || state.leading === null) return;
      state.leading = state.lastLeading ?? state.leading;
      // A node's state must not contain the same object twice.
      delete state.lastLeading;
    }),
  }),
  barkfsBug({
    id: 'B37',
    summary: 'a master without the latest operations can be elected',
    source: 'MooseFS #151',
    expectedProperties: [
      'raft/election-restriction',
      MASTERS_AGREE,
      NAMESPACE_LINEARIZABLE,
      LIVE_CHUNKS_KEPT,
      DURABILITY,
      REDUNDANCY,
      UNIQUE_PRIMARY,
    ],
    needs: ['crash or partition'],
    raftRules: { isLogUpToDate: () => true },
  }),
];
