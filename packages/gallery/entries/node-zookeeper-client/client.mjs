// Reads a value every second, relying on the library to reconnect.
import { always } from 'barksim/inside';
import zookeeper from 'node-zookeeper-client';

const watchdog = setTimeout(() => {
  console.log('still waiting, although the server is healthy');
  always(false, 'the client recovers', 'no read has succeeded for 30 seconds');
}, 30_000);

const client = zookeeper.createClient('zookeeper:2181', { sessionTimeout: 10_000 });
for (const state of ['connected', 'disconnected']) client.on(state, () => console.log(`is ${state}`));
client.connect();

setInterval(() => {
  client.getData('/settings', (error) => {
    if (error) return;
    console.log('reads the value');
    watchdog.refresh();
  });
}, 1000);
