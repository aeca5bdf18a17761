/** kafkajs and the broker as simulated processes, so that timers are virtual and failures follow from the seed. */
import { expect, it } from 'vitest';
import { kafkaServer } from '../../src/index.ts';
import { printedBy } from '../run-client.ts';

const CLIENT = `
  import { setTimeout as sleep } from 'node:timers/promises';
  import { Kafka, logLevel } from 'kafkajs';

  process.env.KAFKAJS_NO_PARTITIONER_WARNING = '1';
  const retry = { initialRetryTime: 10, retries: 20 };
  const kafka = new Kafka({ brokers: ['server:9092'], logLevel: logLevel.NOTHING, retry });

  async function consume(groupId, topic, received) {
    const consumer = kafka.consumer({ groupId, heartbeatInterval: 50, maxWaitTimeInMs: 50 });
    await consumer.connect();
    await consumer.subscribe({ topic, fromBeginning: true });
    await consumer.run({ eachMessage: async ({ message }) => void received.push(String(message.value)) });
    return consumer;
  }

  async function until(condition) {
    while (!(await condition())) await sleep(50);
  }
`;

/** Returns the lines that the program prints. The broker refuses a fifth of the requests, as if the leader had moved. */
function printedWithKafka(program: string): Promise<readonly string[]> {
  return printedBy(`${CLIENT}${program}process.exit(0);`, kafkaServer({ failures: { moveLeader: 0.2 } }), 9092);
}

it('keeps the order of messages, also when the leader moves', async () => {
  const values = Array.from({ length: 20 }, (_, at) => String(at));
  const printed = await printedWithKafka(`
    const producer = kafka.producer({ idempotent: true });
    await producer.connect();
    for (const value of ${JSON.stringify(values)})
      await producer.send({ topic: 'orders', messages: [{ key: 'a', value }] });
    const received = [];
    await consume('readers', 'orders', received);
    await until(() => received.includes('19'));
    console.log(received.join());
  `);
  expect(printed).toEqual([values.join()]);
});

it('shares partitions among the members of a group, and continues after committed offsets', async () => {
  const printed = await printedWithKafka(`
    const [admin, producer] = [kafka.admin(), kafka.producer()];
    await Promise.all([admin.connect(), producer.connect()]);
    await admin.createTopics({ topics: [{ topic: 'jobs', numPartitions: 4 }], waitForLeaders: true });
    const send = (value) =>
      producer.send({ topic: 'jobs', messages: [0, 1, 2, 3].map((partition) => ({ partition, value })) });
    const [ofFirst, ofSecond] = [[], []];
    const first = await consume('workers', 'jobs', ofFirst);
    await send('early');
    await until(() => ofFirst.length === 4);
    await consume('workers', 'jobs', ofSecond);
    await until(async () => (await send('late')) && ofSecond.length > 0);
    await first.disconnect();
    await send('last');
    await until(() => ofSecond.filter((value) => value === 'last').length >= 4);
    console.log(ofSecond.filter((value) => value !== 'late').join());
  `);
  expect(printed).toEqual(['last,last,last,last']);
});
