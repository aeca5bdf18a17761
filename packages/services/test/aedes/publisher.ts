/** Publishes numbers with QoS 2 (exactly once). */
import { setTimeout as sleep } from 'node:timers/promises';
import mqtt from 'mqtt';
import { history } from '@barksim/processes/inside';
import { SESSION } from './session.ts';

const client = mqtt.connect('mqtt://broker', { ...SESSION, clientId: 'publisher' });
client.on('error', () => {});
for (let value = 1; value <= 60; value += 1) {
  const operation = history.invoke({ f: 'publish', value });
  client.publish('numbers', String(value), { qos: 2 }, (error) => {
    if (error) history.unknown(operation, error.message);
    else history.ok(operation, null);
  });
  await sleep(Math.random() * 400);
}
