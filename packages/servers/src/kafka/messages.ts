/** The requests that the broker knows, each in one version: https://kafka.apache.org/protocol.html. */
import {
  array,
  boolean,
  bytes,
  byTopic,
  int16,
  int32,
  int64,
  int8,
  nullableArray,
  nullableText,
  struct,
  text,
  type Codec,
} from './codec.ts';

const broker = { nodeId: int32, host: text, port: int32 };
const error = int16;

export const MESSAGES = {
  produce: {
    key: 0,
    version: 3,
    request: struct({
      transactionalId: nullableText,
      acks: int16,
      timeoutMillis: int32,
      topics: byTopic({ records: bytes }),
    }),
    response: struct({ topics: byTopic({ error, baseOffset: int64, appendTime: int64 }), throttleMillis: int32 }),
  },
  fetch: {
    key: 1,
    version: 4,
    request: struct({
      replicaId: int32,
      maxWaitMillis: int32,
      minBytes: int32,
      maxBytes: int32,
      isolationLevel: int8,
      topics: byTopic({ offset: int64, maxBytes: int32 }),
    }),
    response: struct({
      throttleMillis: int32,
      topics: byTopic({
        error,
        highWatermark: int64,
        lastStableOffset: int64,
        abortedTransactions: array(struct({ producerId: int64, firstOffset: int64 })),
        records: bytes,
      }),
    }),
  },
  listOffsets: {
    key: 2,
    version: 1,
    request: struct({ replicaId: int32, topics: byTopic({ timestamp: int64 }) }),
    response: struct({ topics: byTopic({ error, timestamp: int64, offset: int64 }) }),
  },
  metadata: {
    key: 3,
    version: 4,
    request: struct({ topics: nullableArray(text), canCreateTopics: boolean }),
    response: struct({
      throttleMillis: int32,
      brokers: array(struct({ ...broker, rack: nullableText })),
      clusterId: nullableText,
      controllerId: int32,
      topics: array(
        struct({
          error,
          topic: text,
          isInternal: boolean,
          partitions: array(
            struct({ error, partition: int32, leader: int32, replicas: array(int32), inSyncReplicas: array(int32) }),
          ),
        }),
      ),
    }),
  },
  offsetCommit: {
    key: 8,
    version: 2,
    request: struct({
      group: text,
      generation: int32,
      member: text,
      retentionMillis: int64,
      topics: byTopic({ offset: int64, metadata: nullableText }),
    }),
    response: struct({ topics: byTopic({ error }) }),
  },
  offsetFetch: {
    key: 9,
    version: 2,
    request: struct({ group: text, topics: nullableArray(struct({ topic: text, partitions: array(int32) })) }),
    response: struct({ topics: byTopic({ offset: int64, metadata: nullableText, error }), error }),
  },
  findCoordinator: {
    key: 10,
    version: 1,
    request: struct({ name: text, type: int8 }),
    response: struct({ throttleMillis: int32, error, message: nullableText, ...broker }),
  },
  joinGroup: {
    key: 11,
    version: 2,
    request: struct({
      group: text,
      sessionMillis: int32,
      rebalanceMillis: int32,
      member: text,
      protocolType: text,
      protocols: array(struct({ name: text, metadata: bytes })),
    }),
    response: struct({
      throttleMillis: int32,
      error,
      generation: int32,
      protocol: text,
      leader: text,
      member: text,
      members: array(struct({ member: text, metadata: bytes })),
    }),
  },
  heartbeat: {
    key: 12,
    version: 0,
    request: struct({ group: text, generation: int32, member: text }),
    response: struct({ error }),
  },
  leaveGroup: {
    key: 13,
    version: 0,
    request: struct({ group: text, member: text }),
    response: struct({ error }),
  },
  syncGroup: {
    key: 14,
    version: 0,
    request: struct({
      group: text,
      generation: int32,
      member: text,
      assignments: array(struct({ member: text, assignment: bytes })),
    }),
    response: struct({ error, assignment: bytes }),
  },
  apiVersions: {
    key: 18,
    version: 0,
    request: struct({}),
    response: struct({ error, versions: array(struct({ key: int16, min: int16, max: int16 })) }),
  },
  createTopics: {
    key: 19,
    version: 0,
    request: struct({
      topics: array(
        struct({
          topic: text,
          partitionCount: int32,
          replicationFactor: int16,
          assignments: array(struct({ partition: int32, replicas: array(int32) })),
          settings: array(struct({ name: text, value: nullableText })),
        }),
      ),
      timeoutMillis: int32,
    }),
    response: struct({ topics: array(struct({ topic: text, error })) }),
  },
  deleteTopics: {
    key: 20,
    version: 0,
    request: struct({ topics: array(text), timeoutMillis: int32 }),
    response: struct({ topics: array(struct({ topic: text, error })) }),
  },
  initProducerId: {
    key: 22,
    version: 0,
    request: struct({ transactionalId: nullableText, timeoutMillis: int32 }),
    response: struct({ throttleMillis: int32, error, producerId: int64, producerEpoch: int16 }),
  },
} as const satisfies Readonly<
  Record<
    string,
    { readonly key: number; readonly version: number; readonly request: Codec<any>; readonly response: Codec<any> }
  >
>;

export type Messages = typeof MESSAGES;
export type MessageName = keyof Messages;

export const NONE = 0;
export const OFFSET_OUT_OF_RANGE = 1;
export const CORRUPT_MESSAGE = 2;
export const UNKNOWN_TOPIC_OR_PARTITION = 3;
export const NOT_LEADER_OR_FOLLOWER = 6;
export const ILLEGAL_GENERATION = 22;
export const INCONSISTENT_GROUP_PROTOCOL = 23;
export const UNKNOWN_MEMBER_ID = 25;
export const REBALANCE_IN_PROGRESS = 27;
export const UNSUPPORTED_VERSION = 35;
export const TOPIC_ALREADY_EXISTS = 36;
export const INVALID_PARTITIONS = 37;
export const OUT_OF_ORDER_SEQUENCE_NUMBER = 45;
export const INVALID_PRODUCER_EPOCH = 47;
