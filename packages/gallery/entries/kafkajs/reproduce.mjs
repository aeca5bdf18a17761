// npm install kafkajs@2.2.4 && node reproduce.mjs
// A fake broker truncates one response, then behaves normally. Consumers share this admin client's connection code.
import { once } from 'node:events';
import net from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { Kafka, logLevel } from 'kafkajs';

const METADATA = 3;

const int = (value, bytes = 4) => Buffer.from(value.toString(16).padStart(2 * bytes, '0'), 'hex');
const sized = (...parts) => Buffer.concat([int(Buffer.concat(parts).length), ...parts]);
const text = (value) => Buffer.concat([int(value.length, 2), Buffer.from(value)]);

/** Builds an ApiVersions or Metadata v0 response. The response that will be truncated is larger than the others. */
function replyTo(request) {
  const id = request.subarray(8, 12);
  if (request.readInt16BE(4) !== METADATA) return sized(id, int(0, 2), int(1), int(METADATA, 2), int(0), int(0));
  const topics = Array.from({ length: breaksNext ? 100 : 1 }, (_, i) => [int(0, 2), text(`topic-${i}`), int(0)]).flat();
  return sized(id, int(1), int(0), text('127.0.0.1'), int(server.address().port), int(topics.length / 3), ...topics);
}

let breaksNext = false;
const server = net.createServer((socket) => {
  socket.on('error', () => {});
  // Requests are small and sent one at a time, so each chunk is a whole request.
  socket.on('data', (request) => {
    const reply = replyTo(request);
    if (breaksNext) socket.end(reply.subarray(0, 100));
    else socket.write(reply);
    breaksNext = false;
  });
});
await once(server.listen(0, '127.0.0.1'), 'listening');

async function connect() {
  const brokers = [`127.0.0.1:${server.address().port}`];
  const admin = new Kafka({ brokers, logLevel: logLevel.NOTHING, requestTimeout: 1000, retry: { retries: 1 } }).admin();
  await admin.connect();
  return admin;
}

const ask = (admin) =>
  admin.listTopics().then(
    () => 'ok',
    (error) => error.name,
  );

const client = await connect();
console.log(`before the break: ${await ask(client)}`);
breaksNext = true;
await ask(client);
await sleep(2000);
const later = [await ask(client), await ask(client), await ask(client)];
console.log(`after the break: ${later.join(', ')}`);
console.log(`a new client: ${await ask(await connect())}`);
process.exit(later.includes('ok') ? 0 : 1);
