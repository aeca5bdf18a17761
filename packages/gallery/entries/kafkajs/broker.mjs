// A minimal Kafka broker for consumer.mjs, with one single-partition topic and one single-member consumer group.
// It keeps messages in memory and doesn't store consumer offsets.
import net from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { bytes, HEADER, MESSAGES } from './protocol.mjs';

const ADDRESS = { host: 'kafka', port: 9092 };
const MEMBER = 'consumer';

/** Record batches, indexed by offset. Each batch holds one message. */
const log = [];
let generation = 0;

const partitionReply = (fields) => ({ topics: [{ topic: 'orders', partitions: [fields] }] });

const handlers = {
  apiVersions: () => ({
    versions: Object.values(MESSAGES).map(({ key, version }) => ({ key, min: version, max: version })),
  }),
  metadata: () => ({ brokers: [ADDRESS], ...partitionReply({ replicas: [0], inSync: [0] }) }),
  produce({ topics }) {
    const batch = Buffer.from(topics[0].partitions[0].records);
    batch.writeBigInt64BE(BigInt(log.length));
    return partitionReply({ baseOffset: log.push(batch) - 1, appendTime: -1 });
  },
  async fetch({ topics, maxWaitMillis }) {
    const { offset } = topics[0].partitions[0];
    if (offset >= log.length) await sleep(maxWaitMillis);
    return partitionReply({ end: log.length, stableEnd: log.length, records: log[offset] });
  },
  offsetFetch: () => partitionReply({ offset: -1 }),
  listOffsets: () => partitionReply({ timestamp: -1, offset: 0 }),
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

/** Reads length-prefixed requests and responds to them in order, as Kafka does. */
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
