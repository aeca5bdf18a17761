// An MQTT broker that publishes three QoS 2 (exactly once) messages after a client subscribes.
import { createServer } from 'node:net';
import { Aedes } from 'aedes';

const broker = await Aedes.createBroker();
createServer(broker.handle).listen(1883);

broker.once('subscribe', () => {
  setTimeout(() => {
    console.log('publishes payments 1 to 3');
    for (const payload of ['1', '2', '3']) broker.publish({ topic: 'payments', payload, qos: 2 }, () => {});
  }, 500);
});
