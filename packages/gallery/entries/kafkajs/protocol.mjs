// Codecs for the Kafka APIs that this entry uses, one version of each. See https://kafka.apache.org/protocol.html.
// `read(take)` decodes a value, calling `take(n)` to consume the next n bytes. `write(value)` returns a Buffer.

const integer = (length) => ({
  read: (take) => take(length).readIntBE(0, length),
  write(value = 0) {
    const buffer = Buffer.alloc(length);
    buffer.writeIntBE(value, 0, length);
    return buffer;
  },
});
const [int8, int16, int32] = [1, 2, 4].map(integer);

const int64 = {
  read: (take) => Number(take(8).readBigInt64BE()),
  write(value = 0) {
    const buffer = Buffer.alloc(8);
    buffer.writeBigInt64BE(BigInt(value));
    return buffer;
  },
};

/** A codec for length-prefixed bytes. Null, which has length -1, is read as an empty buffer. */
const withLength = (length) => ({
  read: (take) => take(Math.max(length.read(take), 0)),
  write: (value = Buffer.alloc(0)) => Buffer.concat([length.write(value.length), value]),
});
export const bytes = withLength(int32);

const text = {
  read: (take) => withLength(int16).read(take).toString(),
  write: (value = '') => withLength(int16).write(Buffer.from(value)),
};

const array = (item) => ({
  read: (take) => Array.from({ length: int32.read(take) }, () => item.read(take)),
  write: (values = []) => Buffer.concat([int32.write(values.length), ...values.map((value) => item.write(value))]),
});

/** A codec for a sequence of fields. Writes missing fields as zero or empty, and ignores trailing input. */
const struct = (fields) => ({
  read: (take) => Object.fromEntries(Object.entries(fields).map(([name, type]) => [name, type.read(take)])),
  write: (value) => Buffer.concat(Object.entries(fields).map(([name, type]) => type.write(value[name]))),
});

const list = (fields) => array(struct(fields));
const byTopic = (fields) => list({ topic: text, partitions: list({ partition: int32, ...fields }) });
const message = (key, version, request, response) => ({
  key,
  version,
  request: struct(request),
  response: struct({ correlationId: int32, ...response }),
});

const error = int16;
const throttleMillis = int32;
const address = { nodeId: int32, host: text, port: int32 };
const partitions = list({ error, partition: int32, leader: int32, replicas: array(int32), inSync: array(int32) });

export const HEADER = struct({ key: int16, version: int16, correlationId: int32, clientId: text });

export const MESSAGES = {
  produce: message(
    0,
    3,
    { transactionalId: text, acks: int16, timeoutMillis: int32, topics: byTopic({ records: bytes }) },
    { topics: byTopic({ error, baseOffset: int64, appendTime: int64 }), throttleMillis },
  ),
  fetch: message(
    1,
    4,
    {
      replicaId: int32,
      maxWaitMillis: int32,
      minBytes: int32,
      maxBytes: int32,
      isolationLevel: int8,
      topics: byTopic({ offset: int64 }),
    },
    { throttleMillis, topics: byTopic({ error, end: int64, stableEnd: int64, aborted: list({}), records: bytes }) },
  ),
  listOffsets: message(2, 1, {}, { topics: byTopic({ error, timestamp: int64, offset: int64 }) }),
  metadata: message(
    3,
    4,
    {},
    {
      throttleMillis,
      brokers: list({ ...address, rack: text }),
      clusterId: text,
      controllerId: int32,
      topics: list({ error, topic: text, isInternal: int8, partitions }),
    },
  ),
  offsetFetch: message(9, 2, {}, { topics: byTopic({ offset: int64, metadata: text, error }), error }),
  findCoordinator: message(10, 1, {}, { throttleMillis, error, message: text, ...address }),
  joinGroup: message(
    11,
    2,
    {
      group: text,
      sessionMillis: int32,
      rebalanceMillis: int32,
      member: text,
      protocolType: text,
      protocols: list({ name: text, metadata: bytes }),
    },
    {
      throttleMillis,
      error,
      generation: int32,
      protocol: text,
      leader: text,
      member: text,
      members: list({ member: text, metadata: bytes }),
    },
  ),
  heartbeat: message(12, 0, {}, { error }),
  leaveGroup: message(13, 0, {}, { error }),
  syncGroup: message(
    14,
    0,
    { group: text, generation: int32, member: text, assignments: list({ member: text, assignment: bytes }) },
    { error, assignment: bytes },
  ),
  apiVersions: message(18, 2, {}, { error, versions: list({ key: int16, min: int16, max: int16 }), throttleMillis }),
};
