/** Known bugs in how leases are granted, extended and revoked. */
import { NO_SERVER } from '@barksim/barkfs-nodes/barkfs';
import {
  CORE_CONVERGES,
  DURABILITY,
  REDUNDANCY,
  NO_STALE_PARTICIPATION,
  UNIQUE_PRIMARY,
  USABLE_AGAIN,
} from '../properties/property-names.ts';
import { barkfsBug, type PlantedBarkfsBug } from './planted-barkfs-bug.ts';

export const leaseBugs: readonly PlantedBarkfsBug[] = [
  barkfsBug({
    id: 'P1',
    summary: 'the master regrants a lease once any replica has the new chunk version, even if the old primary lacks it',
    source: 'a textbook mutation of GFS §3.1',
    expectedProperties: [UNIQUE_PRIMARY],
    needs: ['crash or partition'],
    masterRules: {
      leaseIsOver: (lease, adopted, now) => lease === null || now > lease.expiresAt || adopted.length > 0,
    },
  }),
  barkfsBug({
    id: 'P2',
    summary: "the master revokes an unresponsive primary's lease without waiting for it to expire",
    source: 'a textbook mutation of GFS §3.1',
    expectedProperties: [UNIQUE_PRIMARY],
    needs: ['partition'],
    wrapMaster: (master) => ({
      ...master,
      onTimer(state, timer, host) {
        master.onTimer(state, timer, host);
        for (const coordination of state.leading?.coordination.values() ?? []) {
          const primary = coordination.lease?.primary ?? NO_SERVER;
          if (primary !== NO_SERVER && state.leading?.servers.has(primary) === false) coordination.lease = null;
        }
      },
    }),
  }),
  barkfsBug({
    id: 'P3',
    summary: 'the previous primary gets the lease again even though its replica has an outdated chunk version',
    source: 'a textbook mutation of GFS §3.1',
    expectedProperties: [NO_STALE_PARTICIPATION, USABLE_AGAIN, CORE_CONVERGES],
    needs: ['crash or partition'],
    masterRules: {
      choosePrimary: (replicas, previous, random) => (previous === NO_SERVER ? random.pick(replicas) : previous),
    },
  }),
  barkfsBug({
    id: 'P4',
    summary: 'a chunk with a single replica gets a lease, so acknowledged writes are not replicated',
    source: 'HDFS: dfs.namenode.replication.min = 1',
    expectedProperties: [DURABILITY, REDUNDANCY],
    needs: ['crash or partition'],
    masterRules: { hasEnoughReplicas: (count) => count > 0 },
  }),
];
