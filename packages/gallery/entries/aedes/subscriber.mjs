// Subscribes with a persistent session and checks that no message arrives twice.
import { always } from 'barksim/inside';
import mqtt from 'mqtt';

const received = new Set();

const client = mqtt.connect('mqtt://broker', { clientId: 'subscriber', clean: false });
client.on('error', () => {});
client.on('connect', ({ sessionPresent }) => console.log(sessionPresent ? 'reconnects' : 'connects'));
client.subscribe('payments', { qos: 2 });
client.on('message', (_topic, payload) => {
  const payment = `payment ${payload}`;
  console.log(`receives ${payment}`);
  always(!received.has(payment), 'each message arrives once', `${payment} arrives twice`);
  received.add(payment);
});
