import mqtt from 'mqtt';
import { history } from '@barksim/processes/inside';
import { SESSION } from './session.ts';

const client = mqtt.connect('mqtt://broker', { ...SESSION, clientId: 'subscriber' });
client.on('error', () => {});
const subscription = history.invoke({ f: 'subscribe' });
client.subscribe('numbers', { qos: 2 }, (error) => {
  if (!error) history.ok(subscription, null);
});
client.on('message', (_topic, payload) => history.ok(history.invoke({ f: 'receive' }), Number(payload)));
