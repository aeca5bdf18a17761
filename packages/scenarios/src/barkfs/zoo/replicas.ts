/** Known bugs in how replicas are registered, written, cloned and deleted. */
import { NO_SESSION, type MasterOptions } from '@barksim/barkfs-nodes/barkfs';
import { changesReceived } from '../../wrappers.ts';
import {
  APPEND,
  DURABILITY,
  LIVE_CHUNKS_KEPT,
  REDUNDANCY,
  REPLICA_ORDER,
  REPLICAS_EQUAL,
  REPLICATION_RESTORED,
  SERVERS_REGISTERED,
} from '../properties/property-names.ts';
import { barkfsBug, type PlantedBarkfsBug } from './planted-barkfs-bug.ts';

export const replicaBugs: readonly PlantedBarkfsBug[] = [
  barkfsBug({
    id: 'B19',
    summary: 'a chunk server registers once and never again, even if the handshake is lost',
    source: 'HDFS-7009',
    expectedProperties: [SERVERS_REGISTERED, REPLICATION_RESTORED],
    needs: ['loss'],
    chunkServerRules: {
      // Does not retry, so one lost message hides the server from the master.
      mustRegister: (state) => state.session === NO_SESSION && state.registrationsSent === 0,
    },
  }),
  barkfsBug({
    id: 'B25',
    summary: 'the master counts stale replicas and deletes a good one as surplus',
    source: 'HDDS-7788',
    expectedProperties: [LIVE_CHUNKS_KEPT],
    needs: ['crash or partition'],
    // Deletes the first replica if there are more than the goal, whether the others are current or not.
    wrapMaster: (master) => ({
      ...master,
      onTimer(state, timer, host) {
        master.onTimer(state, timer, host);
        if (timer.type !== 'tick') return;
        const goal = (state.options as MasterOptions).barkfs.replicationGoal;
        for (const { handle, replicas } of state.leading?.coordination.values() ?? []) {
          const [first] = replicas;
          const session = first === undefined ? undefined : state.leading?.servers.get(first.server)?.session;
          if (first === undefined || session === undefined || replicas.length <= goal) continue;
          const { server, version } = first;
          host.send(server, { type: 'delete-replica', session, term: state.currentTerm, handle, version });
        }
      },
    }),
  }),
  barkfsBug({
    id: 'B39',
    summary: 'a chunk is cloned while its primary is writing, so the clone misses writes',
    source: '3FS #403',
    expectedProperties: [REPLICAS_EQUAL, DURABILITY, REDUNDANCY, APPEND, REPLICATION_RESTORED],
    needs: ['crash or partition'],
    masterRules: {
      // Clones a version that the primary can still write to (see docs/internals/barkfs.md, Re-replication).
      mustFenceBeforeClone: () => false,
    },
  }),
  barkfsBug({
    id: 'B47',
    summary: 'a secondary appends records at the end of its replica instead of at the offset the primary chose',
    source: 'GFS §3.3',
    expectedProperties: [REPLICA_ORDER, REDUNDANCY],
    needs: ['loss'],
    chunkServerRules: {
      // This only matters after the secondary misses an append, which leaves its replica shorter.
      secondaryOffset: (replica, mutation) => (mutation.kind === 'append' ? replica.length : mutation.offset),
    },
  }),
  barkfsBug({
    id: 'C5',
    summary: 'an incomplete copy of a chunk counts as a good replica',
    source: 'gfarm #260',
    expectedProperties: [REPLICAS_EQUAL],
    needs: ['crash or partition'],
    // Stops in the middle of the first piece. In gfarm, replication stopped early on a full disk.
    wrapChunkServer: changesReceived((message) => {
      if (message.type !== 'chunk-copy') return message;
      const data = message.data.slice(0, message.data.length / 2);
      return { ...message, data, length: data.length };
    }),
  }),
];
