/** Known bugs in how files share chunks. */
import type { MetadataCheckpoint, OperationResult } from '@barksim/barkfs-nodes/barkfs';
import { changesReceived } from '../../wrappers.ts';
import {
  DURABILITY,
  INTEGRITY,
  LIVE_CHUNKS_KEPT,
  MASTERS_AGREE,
  METADATA_FOLLOWS_LOG,
  READ_CONTENTS,
  REDUNDANCY,
  REFERENCES_COUNTED,
  REPLICA_ORDER,
  REPLICAS_EQUAL,
  SNAPSHOT_ISOLATION,
  UNIQUE_PRIMARY,
  USABLE_AGAIN,
} from '../properties/property-names.ts';
import { barkfsBug, type PlantedBarkfsBug } from './planted-barkfs-bug.ts';

export const snapshotBugs: readonly PlantedBarkfsBug[] = [
  barkfsBug({
    id: 'B45',
    summary: 'a snapshot does not revoke leases',
    source: 'GFS §3.4',
    expectedProperties: [METADATA_FOLLOWS_LOG],
    needs: [],
    wrapMetadata: (machine) => ({
      ...machine,
      apply(metadata, operation) {
        const result = machine.apply(metadata, operation) as OperationResult;
        if (result.kind !== 'leases-held') return result;
        for (const handle of result.leased) metadata.chunks.get(handle)!.isLeased = false;
        return machine.apply(metadata, operation);
      },
    }),
  }),
  barkfsBug({
    id: 'B27',
    summary: 'checkpoints omit reference counts, so a chunk is removed while another file still uses it',
    source: 'a variant of HDDS-8129',
    expectedProperties: [REFERENCES_COUNTED, MASTERS_AGREE, METADATA_FOLLOWS_LOG, 'node/no-exception'],
    needs: ['crash or partition'],
    wrapMetadata: (machine) => ({
      ...machine,
      restore: (checkpoint: MetadataCheckpoint) =>
        machine.restore({ ...checkpoint, chunks: checkpoint.chunks.map((chunk) => ({ ...chunk, references: 1 })) }),
    }),
  }),
  barkfsBug({
    id: 'B35',
    summary: 'a chunk server deletes the original chunk after a copy-on-write, although another file still uses it',
    source: 'a variant of JuiceFS #6000',
    expectedProperties: [LIVE_CHUNKS_KEPT],
    needs: [],
    wrapChunkServer: (chunkServer) => ({
      ...chunkServer,
      onMessage(state, message, from, host) {
        chunkServer.onMessage(state, message, from, host);
        if (message.type !== 'adopt-version' || message.origin === undefined) return;
        const { source: handle, version } = message.origin;
        chunkServer.onMessage(state, { ...message, type: 'delete-replica', handle, version }, from, host);
      },
    }),
  }),
  barkfsBug({
    id: 'W1',
    summary: 'a primary keeps its lease after the master raises the version to revoke it',
    source: 'a textbook mutation of GFS §3.4',
    expectedProperties: [SNAPSHOT_ISOLATION, UNIQUE_PRIMARY, REPLICA_ORDER, USABLE_AGAIN],
    needs: [],
    wrapChunkServer: (chunkServer) => ({
      ...chunkServer,
      onMessage(state, message, from, host) {
        const replica = 'handle' in message ? state.replicas.get(message.handle) : undefined;
        const lease = replica?.lease;
        const isMutation = lease && (message.type === 'write' || message.type === 'append');
        chunkServer.onMessage(state, isMutation ? { ...message, version: lease.version } : message, from, host);
        if (lease && message.type === 'adopt-version') replica.lease = { ...lease, version: replica.version };
      },
    }),
  }),
  barkfsBug({
    id: 'W2',
    summary: 'a truncated file keeps the old bytes of its last chunk',
    source: 'a textbook mutation: incomplete truncation',
    expectedProperties: [INTEGRITY, READ_CONTENTS, REPLICAS_EQUAL, DURABILITY, REDUNDANCY],
    needs: [],
    wrapChunkServer: changesReceived((message) => {
      if (message.type !== 'adopt-version' || message.origin === undefined) return message;
      return { ...message, origin: { ...message.origin, copiedBytes: Infinity } };
    }),
  }),
];
