import { Kafka, logLevel } from 'kafkajs';
import { sometimes } from '@barksim/processes/inside';

const kafka = new Kafka({ brokers: ['server:9092'], logLevel: logLevel.NOTHING });
const producer = kafka.producer();
await producer.connect();
await producer.send({ topic: 'orders', messages: [{ value: 'one' }] });
const consumer = kafka.consumer({ groupId: 'readers' });
await consumer.connect();
await consumer.subscribe({ topic: 'orders', fromBeginning: true });
await consumer.run({
  eachMessage: async ({ message }) => {
    if (String(message.value) === 'one') sometimes('done');
  },
});
