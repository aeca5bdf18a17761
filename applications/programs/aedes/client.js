import { once } from 'node:events';
import mqtt from 'mqtt';
import { keepAsking } from '../../shared/keep-asking.mjs';

const broker = mqtt.connect(`mqtt://app:${process.env.PORT}`).on('error', (error) => console.log(error.message));
broker.subscribe('words');

await keepAsking(async (signal) => {
  broker.publish('words', 'fine', { qos: 1 });
  const [, message] = await once(broker, 'message', { signal });
  return String(message);
});
