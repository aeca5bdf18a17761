// As much of a Kafka broker as consumer.mjs needs: one topic with one partition, and a group with one member.
// It keeps its messages in memory, and stores no offsets of consumers.
import net from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { bytes, HEADER, MESSAGES } from './protocol.mjs';

const ADDRESS = { host: 'kafka', port: 9092 };
const MEMBER = 'consumer';

/** The record batches by their offset. Each has one message. */
const log = [];
let generation = 0;

const ofPartition = (fields) => ({ topics: [{ topic: 'orders', partitions: [fields] }] });

const handlers = {
  apiVersions: () => ({
    versions: Object.values(MESSAGES).map(({ key, version }) => ({ key, min: version, max: version })),
  }),
  metadata: () => ({ brokers: [ADDRESS], ...ofPartition({ replicas: [0], inSync: [0] }) }),
  produce({ topics }) {
    const batch = Buffer.from(topics[0].partitions[0].records);
    batch.writeBigInt64BE(BigInt(log.length));
    return ofPartition({ baseOffset: log.push(batch) - 1, appendTime: -1 });
  },
  async fetch({ topics, maxWaitMillis }) {
    const { offset } = topics[0].partitions[0];
    if (offset >= log.length) await sleep(maxWaitMillis);
    return ofPartition({ end: log.length, stableEnd: log.length, records: log[offset] });
  },
  offsetFetch: () => ofPartition({ offset: -1 }),
  listOffsets: () => ofPartition({ timestamp: -1, offset: 0 }),
  findCoordinator: () => ADDRESS,
  joinGroup({ protocols: [{ name, metadata }] }) {
    generation += 1;
    return { generation, protocol: name, leader: MEMBER, member: MEMBER, members: [{ member: MEMBER, metadata }] };
  },
  syncGroup: ({ assignments }) => assignments[0],
  heartbeat: () => ({}),
  leaveGroup: () => ({}),
};

async function respond(frame) {
  let position = 0;
  const take = (length) => frame.subarray(position, (position += length));
  const { key, correlationId } = HEADER.read(take);
  const [name, { request, response }] = Object.entries(MESSAGES).find(([, message]) => message.key === key);
  return bytes.write(response.write({ correlationId, ...(await handlers[name](request.read(take))) }));
}

/** Responds in the order of the requests, as Kafka does. Each starts with its length. */
function serve(socket) {
  let input = Buffer.alloc(0);
  let responded = Promise.resolve();
  socket.on('error', () => {});
  socket.on('data', (chunk) => {
    input = Buffer.concat([input, chunk]);
    while (input.length >= 4 && input.length >= 4 + input.readInt32BE()) {
      const frame = input.subarray(4, 4 + input.readInt32BE());
      input = input.subarray(4 + frame.length);
      responded = responded.then(async () => socket.write(await respond(frame)));
    }
  });
}

net.createServer({ noDelay: true }, serve).listen(ADDRESS.port);
