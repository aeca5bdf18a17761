/** Known bugs in how chunk servers store and recover replicas. */
import { withWrappedHost } from '@barksim/authoring/protocols';
import { isCorrupt, REPLICA_LOG } from '@barksim/barkfs-nodes/barkfs';
import { afterBoot, changesReceived, sendsEarly, withHost } from '../../wrappers.ts';
import {
  APPEND,
  COMES_TO_REST,
  DURABILITY,
  INTACT_BLOCKS_READ,
  INTEGRITY,
  LOST_READS_FAIL,
  NO_STALE_PARTICIPATION,
  READ_CONTENTS,
  REDUNDANCY,
  REPLICA_ORDER,
  REPLICAS_EQUAL,
  REPLICAS_STAY_INTACT,
  REPLICATION_RESTORED,
  SIZE_LIMITS,
  VERSION_MONOTONIC,
} from '../properties/property-names.ts';
import { barkfsBug, type PlantedBarkfsBug } from './planted-barkfs-bug.ts';

export const storageBugs: readonly PlantedBarkfsBug[] = [
  barkfsBug({
    id: 'S1',
    summary: 'a secondary acknowledges a mutation before it is durable',
    source: 'HDFS-5042',
    expectedProperties: [DURABILITY, REDUNDANCY, APPEND, REPLICAS_EQUAL],
    needs: ['disk'],
    wrapChunkServer: sendsEarly('mutation-ack'),
  }),
  barkfsBug({
    id: 'S2',
    summary: 'a chunk server changes its files before the log record is durable',
    source: 'the write-ahead rule (Mohan et al., ARIES, 1992)',
    expectedProperties: [
      REPLICAS_STAY_INTACT,
      DURABILITY,
      REDUNDANCY,
      APPEND,
      REPLICAS_EQUAL,
      INTEGRITY,
      READ_CONTENTS,
    ],
    needs: ['crash', 'disk'],
    wrapChunkServer: (server) =>
      withWrappedHost(server, (host) => ({
        whenDurable: (timer) => {
          if (timer.type === 'log-durable') host.after(0, timer);
          else host.whenDurable(timer);
        },
      })),
  }),
  barkfsBug({
    id: 'S3',
    summary: 'a restarted chunk server does not bring its files up to date with the log',
    source: 'a textbook mutation of recovery',
    expectedProperties: [
      REPLICAS_STAY_INTACT,
      DURABILITY,
      REDUNDANCY,
      APPEND,
      REPLICAS_EQUAL,
      READ_CONTENTS,
      COMES_TO_REST,
    ],
    needs: ['crash'],
    wrapChunkServer: afterBoot((state) => {
      state.fileChanges = [];
    }),
  }),
  barkfsBug({
    id: 'S4',
    summary: 'a chunk server sends data without verifying its checksums',
    source: 'GFS §5.2',
    expectedProperties: [INTEGRITY, READ_CONTENTS],
    needs: ['bit-rot'],
    chunkServerRules: { blocksAreIntact: () => true },
  }),
  barkfsBug({
    id: 'B01',
    summary: "a delayed command rolls back a replica's version",
    source: 'HDFS-7065',
    expectedProperties: [VERSION_MONOTONIC],
    needs: ['delay or duplication'],
    chunkServerRules: { mayAdopt: () => true },
  }),
  barkfsBug({
    id: 'S5',
    summary: 'a primary confirms a write before the last replica has it',
    source: 'GFS §3.1',
    expectedProperties: [DURABILITY, REDUNDANCY, APPEND, REPLICAS_EQUAL],
    needs: [],
    chunkServerRules: { isComplete: (mutation) => mutation.waitingFor.length <= 1 },
  }),
  barkfsBug({
    id: 'S6',
    summary: 'a secondary applies mutations as they arrive instead of in the order the primary chose',
    source: 'GFS §3.1',
    expectedProperties: [REPLICA_ORDER, DURABILITY, REDUNDANCY, REPLICAS_EQUAL, APPEND, REPLICATION_RESTORED],
    needs: ['delay or duplication'],
    chunkServerRules: {
      acceptsMutation: (replica, mutation) => mutation.version === replica.version && !isCorrupt(replica),
    },
  }),
  barkfsBug({
    id: 'B41',
    summary: 'an overwrite hides old corruption under a new checksum',
    source: 'GFS §5.2',
    expectedProperties: [INTEGRITY, REPLICAS_EQUAL, DURABILITY, REDUNDANCY, READ_CONTENTS],
    needs: ['bit-rot'],
    chunkServerRules: { mustVerifyBeforeWrite: () => false },
  }),
  barkfsBug({
    id: 'B29',
    summary: 'a chunk server recreates a missing replica as an empty one when a client reads it',
    source: 'HDDS-1843',
    expectedProperties: [REPLICAS_EQUAL, DURABILITY, REDUNDANCY, READ_CONTENTS, APPEND],
    needs: ['disk'],
    wrapChunkServer: (chunkServer) => ({
      ...chunkServer,
      onMessage(state, message, from, host) {
        if (message.type === 'read' && !state.replicas.has(message.handle)) {
          const { handle, version } = message;
          const { session, term, master } = state;
          state.dropped.delete(handle);
          chunkServer.onMessage(
            state,
            { type: 'adopt-version', session, term, handle, version, create: true },
            master.node,
            host,
          );
        }
        chunkServer.onMessage(state, message, from, host);
      },
    }),
  }),
  barkfsBug({
    id: 'B07',
    summary: 'a chunk server compacts its log before writing the checkpoint',
    source: 'a variant of HDFS-6820',
    expectedProperties: [DURABILITY, REDUNDANCY, REPLICAS_EQUAL, REPLICAS_STAY_INTACT, APPEND, NO_STALE_PARTICIPATION],
    needs: ['crash'],
    wrapChunkServer: withHost((host) => ({
      whenDurable(timer) {
        if (timer.type === 'checkpoint') host.disk.log(REPLICA_LOG).compactTo(timer.index + 1);
        host.whenDurable(timer);
      },
    })),
  }),
  barkfsBug({
    id: 'S7',
    summary: 'a record that does not fit is appended beyond the end of the chunk',
    source: 'a textbook mutation of GFS §3.3',
    expectedProperties: [SIZE_LIMITS],
    needs: [],
    chunkServerRules: { recordFits: (replica, _record, { chunkBytes }) => replica.length < chunkBytes },
  }),
  barkfsBug({
    id: 'S8',
    summary: 'a chunk server abandons an entire replica because of one corrupt block',
    source: 'an earlier version of BarkFS',
    expectedProperties: [INTACT_BLOCKS_READ, REPLICATION_RESTORED],
    needs: ['bit-rot in all replicas'],
    chunkServerRules: { corruptBlocksWith: ({ checksums }) => Array.from(checksums.keys()) },
  }),
  barkfsBug({
    id: 'S9',
    summary: 'a client keeps trying to read a lost block until it times out',
    source: 'an earlier version of BarkFS',
    expectedProperties: [LOST_READS_FAIL],
    needs: ['bit-rot in all replicas'],
    wrapFileClient: changesReceived((message) =>
      message.type === 'chunk-found' ? { ...message, lostBlocks: [] } : message,
    ),
  }),
];
