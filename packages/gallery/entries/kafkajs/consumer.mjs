// Publishes 20 messages to a topic and then consumes them, spending five seconds on each.
import { setTimeout as sleep } from 'node:timers/promises';
import { always } from 'barksim/inside';
import { Kafka, logLevel } from 'kafkajs';

const kafka = new Kafka({ brokers: ['kafka:9092'], logLevel: logLevel.NOTHING, requestTimeout: 6000 });

const producer = kafka.producer();
await producer.connect();
for (let i = 0; i < 20; i += 1) await producer.send({ topic: 'orders', messages: [{ value: 'x'.repeat(4000) }] });
await producer.disconnect();

const watchdog = setTimeout(() => {
  console.log('still waiting, although Kafka is healthy and has more messages');
  always(false, 'the consumer recovers', 'no message for 60 seconds');
}, 60_000);

const consumer = kafka.consumer({ groupId: 'shop', heartbeatInterval: 25_000 });
consumer.on('consumer.crash', ({ payload }) =>
  console.log(`kafkajs gives up${payload.restart ? ' and restarts the consumer' : ''}`),
);
consumer.on('consumer.network.request_timeout', () => console.log('a request to Kafka times out'));

await consumer.subscribe({ topic: 'orders', fromBeginning: true });
await consumer.run({
  autoCommit: false,
  async eachMessage() {
    console.log('receives a message, as it does every 5 s');
    watchdog.refresh();
    await sleep(5000);
  },
});
