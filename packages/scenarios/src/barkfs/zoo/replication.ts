/** Known bugs in how the master tracks chunk servers and replaces lost replicas. */
import type { ReplicaReport } from '@barksim/barkfs-nodes/barkfs';
import { changesReceived, changesSent } from '../../wrappers.ts';
import {
  COMES_TO_REST,
  CORE_CONVERGES,
  DRAINED,
  DURABILITY,
  NO_STALE_PARTICIPATION,
  OLD_MESSAGES_IGNORED,
  PLACEMENT,
  REDUNDANCY,
  REPLICATION_RESTORED,
  SERVERS_REGISTERED,
  USABLE_AGAIN,
} from '../properties/property-names.ts';
import { assumeSuccess } from './changed-master.ts';
import { barkfsBug, type PlantedBarkfsBug } from './planted-barkfs-bug.ts';

export const replicationBugs: readonly PlantedBarkfsBug[] = [
  barkfsBug({
    id: 'D1',
    summary: 'a chunk that is one replica short counts as fully replicated',
    source: 'a textbook mutation of GFS §4.3: off-by-one count',
    expectedProperties: [REPLICATION_RESTORED],
    needs: ['crash or partition'],
    masterRules: { missingReplicas: (current, { replicationGoal }) => Math.max(0, replicationGoal - 1 - current) },
  }),
  barkfsBug({
    id: 'D2',
    summary: 'the master never removes unresponsive chunk servers and keeps counting their replicas',
    source: 'HDDS-9353',
    expectedProperties: [REPLICATION_RESTORED, USABLE_AGAIN, CORE_CONVERGES, COMES_TO_REST],
    needs: ['crash'],
    masterRules: { serverIsSilent: () => false },
  }),
  barkfsBug({
    id: 'D3',
    summary: 'failed clones still count toward the concurrency limit, so the master eventually stops cloning',
    source: 'HDFS-5465, HDFS-5479',
    expectedProperties: [REPLICATION_RESTORED, USABLE_AGAIN, CORE_CONVERGES, DRAINED, PLACEMENT, COMES_TO_REST],
    needs: ['crash or loss'],
    masterRules: { cloneIsLost: () => false },
  }),
  barkfsBug({
    id: 'D4',
    summary: 'a clone counts as a replica as soon as it is requested',
    source: 'a textbook mutation of GFS §4.3',
    expectedProperties: [
      REPLICATION_RESTORED,
      DURABILITY,
      REDUNDANCY,
      NO_STALE_PARTICIPATION,
      SERVERS_REGISTERED,
      USABLE_AGAIN,
    ],
    needs: ['crash or loss'],
    wrapMaster: (master) =>
      assumeSuccess(master, (order, { newestSentAt }) =>
        order.type === 'clone-chunk'
          ? { ...order, type: 'chunk-cloned', digest: 0, corruptBlocks: [], sentAt: newestSentAt }
          : undefined,
      ),
  }),
  barkfsBug({
    id: 'D5',
    summary: 'when a chunk server re-registers, the master still counts replicas that the server no longer reports',
    source: 'a textbook mutation of GFS §2.6.2',
    expectedProperties: [REPLICATION_RESTORED, USABLE_AGAIN, CORE_CONVERGES],
    needs: ['disk'],
    // This only matters after the server loses its disk.
    wrapMaster: changesReceived((message, state, from) => {
      if (message.type !== 'register') return message;
      const known = Array.from(state.leading?.coordination.values() ?? []).flatMap(({ handle, replicas }) =>
        replicas
          .filter(({ server }) => server === from)
          .map(({ version, digest, corruptBlocks }) => ({ handle, version, digest, corruptBlocks })),
      );
      const reported = new Set(message.replicas.map(({ handle }: ReplicaReport) => handle));
      const others = known.filter(({ handle }) => !reported.has(handle));
      return { ...message, replicas: [...message.replicas, ...others] };
    }),
  }),
  barkfsBug({
    id: 'D7',
    summary: 'the master acknowledges heartbeats from unknown chunk servers, so they never re-register',
    source: 'a variant of HDFS-7009',
    expectedProperties: [OLD_MESSAGES_IGNORED, SERVERS_REGISTERED, CORE_CONVERGES, REPLICATION_RESTORED, USABLE_AGAIN],
    needs: ['partition or pause'],
    wrapMaster: changesSent((message) => {
      const { type, session, term } = message;
      return type === 'unknown-session' ? { type: 'heartbeat-reply', session, term, sentAt: 0, extended: [] } : message;
    }),
  }),
];
