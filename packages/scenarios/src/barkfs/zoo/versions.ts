/** Known bugs in how the master raises versions and detects stale replicas. */
import { isCorrupt } from '@barksim/barkfs-nodes/barkfs';
import { changesReceived } from '../../wrappers.ts';
import {
  APPEND,
  CORE_CONVERGES,
  DRAINED,
  DURABILITY,
  INTACT_BLOCKS_READ,
  INTEGRITY,
  LIVE_CHUNKS_KEPT,
  MASTERS_AGREE,
  METADATA_FOLLOWS_LOG,
  NO_STALE_PARTICIPATION,
  PLACEMENT,
  READ_FRESHNESS,
  REDUNDANCY,
  REPLICA_ORDER,
  REPLICAS_EQUAL,
  REPLICATION_RESTORED,
  REPORTS_TRUE,
  USABLE_AGAIN,
} from '../properties/property-names.ts';
import { barkfsBug, type PlantedBarkfsBug } from './planted-barkfs-bug.ts';

export const versionBugs: readonly PlantedBarkfsBug[] = [
  barkfsBug({
    id: 'V1',
    summary: 'after a chunk version change fails, the master keeps proposing the same version, which is rejected',
    source: 'HDFS-1231',
    expectedProperties: [USABLE_AGAIN, REPLICATION_RESTORED, CORE_CONVERGES, DRAINED, PLACEMENT],
    needs: ['crash or partition'],
    masterRules: { nextVersion: (chunk) => chunk.version + 1 },
  }),
  barkfsBug({
    id: 'V2',
    summary: 'a new chunk version takes effect once a majority of replicas adopt it, so the rest miss writes',
    source: 'HDFS-1225',
    expectedProperties: [REPLICAS_EQUAL, DURABILITY, REDUNDANCY, NO_STALE_PARTICIPATION, APPEND],
    needs: ['crash or partition'],
    masterRules: { roundIsComplete: ({ adopted, servers }) => 2 * adopted.length > servers.length },
  }),
  barkfsBug({
    id: 'V3',
    summary: 'the master treats stale replicas as current',
    source: 'a textbook mutation of GFS §4.5',
    expectedProperties: [
      NO_STALE_PARTICIPATION,
      REPLICAS_EQUAL,
      DURABILITY,
      REDUNDANCY,
      REPLICATION_RESTORED,
      USABLE_AGAIN,
    ],
    needs: ['crash or partition'],
    masterRules: { replicaIsCurrent: (replica, chunk) => !isCorrupt(replica) && chunk.version > 0 },
  }),
  barkfsBug({
    id: 'V4',
    summary: 'the master treats replicas that missed one version as current',
    source: 'a textbook mutation of GFS §4.5: off-by-one version',
    expectedProperties: [
      NO_STALE_PARTICIPATION,
      REPLICAS_EQUAL,
      DURABILITY,
      REDUNDANCY,
      REPLICATION_RESTORED,
      USABLE_AGAIN,
    ],
    needs: ['crash or partition'],
    masterRules: {
      replicaIsCurrent: (replica, chunk) =>
        !isCorrupt(replica) && chunk.version > 0 && replica.version >= chunk.version - 1,
    },
  }),
  barkfsBug({
    id: 'V5',
    summary: 'the master counts corrupt replicas as good and never replaces them',
    source: 'a textbook mutation of GFS §5.2',
    expectedProperties: [REPLICATION_RESTORED, USABLE_AGAIN, CORE_CONVERGES, REPORTS_TRUE, INTACT_BLOCKS_READ],
    needs: ['disk'],
    masterRules: { replicaIsCurrent: (replica, chunk) => chunk.version > 0 && replica.version >= chunk.version },
  }),
  barkfsBug({
    id: 'V6',
    summary: 'a secondary applies writes with an old version from a deposed primary',
    source: 'a textbook mutation of GFS §3.1: no fencing token',
    expectedProperties: [REPLICA_ORDER, REPLICAS_EQUAL, APPEND, INTEGRITY, DURABILITY, REDUNDANCY],
    needs: ['partition or delay'],
    chunkServerRules: {
      acceptsMutation: (replica, mutation) => mutation.serial > replica.serial && !isCorrupt(replica),
    },
  }),
  barkfsBug({
    id: 'B49',
    summary: 'the master trusts a higher chunk version reported by a server, although that version never took effect',
    source: 'GFS §4.5',
    expectedProperties: [READ_FRESHNESS, LIVE_CHUNKS_KEPT, MASTERS_AGREE, METADATA_FOLLOWS_LOG, NO_STALE_PARTICIPATION],
    needs: ['crash or partition'],
    wrapMaster: changesReceived((message, state) => {
      const reported = message.type === 'register' && state.leading !== null ? message.replicas : [];
      for (const { handle, version } of reported) {
        const chunk = state.machine.chunks.get(handle);
        if (chunk !== undefined && chunk.version > 0) chunk.version = Math.max(chunk.version, version);
      }
      return message;
    }),
  }),
  barkfsBug({
    id: 'V7',
    summary: 'once one replica has a new chunk version, the rest count as stale, so one disk failure loses the chunk',
    source: 'an earlier version of BarkFS',
    expectedProperties: [DURABILITY, REDUNDANCY],
    needs: ['crash or partition'],
    masterRules: { fenceSettles: (count) => count > 0 },
  }),
];
