/** Known bugs in how the master changes and persists its metadata. */
import { applyMasterOperation, type MetadataCheckpoint, type MetadataMachine } from '@barksim/barkfs-nodes/barkfs';
import { afterBoot, changesReceived, withHost, type Wrapper } from '../../wrappers.ts';
import {
  DURABILITY,
  ERRORS_HAVE_CAUSE,
  GARBAGE_DELETED,
  LIVE_CHUNKS_KEPT,
  MASTERS_AGREE,
  METADATA_FOLLOWS_LOG,
  NAMESPACE_LINEARIZABLE,
  READ_CONTENTS,
  REDUNDANCY,
  REPLICAS_EQUAL,
  USABLE_AGAIN,
  VERSION_MONOTONIC,
  WRITE_WHOLE,
} from '../properties/property-names.ts';
import { barkfsBug, type PlantedBarkfsBug } from './planted-barkfs-bug.ts';

export const metadataBugs: readonly PlantedBarkfsBug[] = [
  barkfsBug({
    id: 'C3',
    summary: 'the master applies a namespace change again when the client retries it',
    source: 'HDFS-4942',
    // A repeated truncate or rename replaces the file that was just written.
    expectedProperties: [NAMESPACE_LINEARIZABLE, MASTERS_AGREE, METADATA_FOLLOWS_LOG, WRITE_WHOLE],
    needs: ['loss or duplication'],
    // Simulates a missing retry cache by dropping a client's stored replies whenever a request arrives.
    wrapMaster: changesReceived((message, state) => {
      if (message.type === 'change-namespace') state.machine.replies.sessions.get(message.session)?.replies.clear();
      return message;
    }),
  }),
  barkfsBug({
    id: 'C6',
    summary: 'the master acts on operations before they are durable',
    source: 'GFS §2.6.3',
    expectedProperties: [
      'raft/durable-term',
      'raft/durable-vote',
      'raft/durable-ack',
      NAMESPACE_LINEARIZABLE,
      VERSION_MONOTONIC,
      MASTERS_AGREE,
      METADATA_FOLLOWS_LOG,
      LIVE_CHUNKS_KEPT,
      DURABILITY,
      REDUNDANCY,
      REPLICAS_EQUAL,
      USABLE_AGAIN,
      ERRORS_HAVE_CAUSE,
    ],
    needs: ['crash'],
    wrapMaster: withHost((host) => ({
      sendWhenDurable: (to, message) => host.send(to, message),
      whenDurable: (timer) => void host.after(0, timer),
    })),
  }),
  barkfsBug({
    id: 'B05',
    summary: 'a restarted master reapplies operations that are already in its checkpoint',
    source: 'HADOOP-1978',
    expectedProperties: ['raft/index-order', MASTERS_AGREE, METADATA_FOLLOWS_LOG],
    needs: ['snapshots', 'crash'],
    wrapMaster: afterBoot((state) => {
      state.lastApplied = state.baseIndex;
    }),
  }),
  barkfsBug({
    id: 'K1',
    summary: 'checkpoints omit the stored client replies, so a retry is applied twice',
    source: 'a variant of HDFS-4942',
    expectedProperties: [MASTERS_AGREE, METADATA_FOLLOWS_LOG, NAMESPACE_LINEARIZABLE],
    needs: ['snapshots', 'crash or partition'],
    wrapMetadata: (machine) => ({
      ...machine,
      restore({ replies, ...checkpoint }: MetadataCheckpoint) {
        const sessions = replies.sessions.map((session) => ({ ...session, replies: [] }));
        return machine.restore({ ...checkpoint, replies: { ...replies, sessions } });
      },
    }),
  }),
  barkfsBug({
    id: 'K2',
    summary: 'after restoring a checkpoint, a master reuses the handles of removed chunks',
    source: 'a textbook mutation of GFS §2.6.1',
    expectedProperties: [MASTERS_AGREE, METADATA_FOLLOWS_LOG, LIVE_CHUNKS_KEPT, REPLICAS_EQUAL, GARBAGE_DELETED],
    needs: ['snapshots', 'crash or partition'],
    wrapMetadata: (machine) => ({
      ...machine,
      restore(checkpoint: MetadataCheckpoint) {
        const nextHandle = 1 + Math.max(0, ...checkpoint.chunks.map(({ handle }) => handle));
        return machine.restore({ ...checkpoint, nextHandle });
      },
    }),
  }),
  barkfsBug({
    id: 'K3',
    summary: 'each master removes expired files based on its own clock, without a log entry',
    source: 'HDFS-17137, HDFS-17722',
    // The master throws if a log entry changes a chunk that it already removed.
    expectedProperties: [
      MASTERS_AGREE,
      METADATA_FOLLOWS_LOG,
      NAMESPACE_LINEARIZABLE,
      LIVE_CHUNKS_KEPT,
      'node/no-exception',
    ],
    needs: [],
    wrapMaster: (master) => ({
      ...master,
      onTimer(state, timer, host) {
        master.onTimer(state, timer, host);
        for (const fileId of state.machine.deletedFiles) {
          applyMasterOperation(state.machine, { kind: 'expire', fileId, byWall: host.clock.wall() });
        }
      },
    }),
  }),
  barkfsBug({
    id: 'K4',
    summary: 'a non-empty directory can be deleted',
    source: 'a textbook mutation: a missing error check',
    expectedProperties: [NAMESPACE_LINEARIZABLE, MASTERS_AGREE, METADATA_FOLLOWS_LOG, WRITE_WHOLE, READ_CONTENTS],
    needs: [],
    wrapMetadata: ignoresContentsOn('delete'),
  }),
  barkfsBug({
    id: 'K5',
    summary: 'renaming a directory leaves its files behind',
    source: 'a textbook mutation of GFS §4.1',
    expectedProperties: [NAMESPACE_LINEARIZABLE, MASTERS_AGREE, METADATA_FOLLOWS_LOG, WRITE_WHOLE, READ_CONTENTS],
    needs: [],
    wrapMetadata: ignoresContentsOn('rename'),
  }),
];

/** Makes one kind of change treat its directory as empty. The directory's entries stay where they were. */
function ignoresContentsOn(f: 'delete' | 'rename'): Wrapper<MetadataMachine> {
  return (machine) => ({
    ...machine,
    apply(metadata, operation) {
      if (operation.kind !== 'namespace' || operation.change.f !== f) return machine.apply(metadata, operation);
      const { path } = operation.change;
      const inside = metadata.children.get(path);
      metadata.children.delete(path);
      const result = machine.apply(metadata, operation);
      if (inside !== undefined) metadata.children.set(path, inside);
      return result;
    },
  });
}
