// Receives messages, relying on rhea to reconnect.
import { always } from 'barksim/inside';
import rhea from 'rhea';

const watchdog = setTimeout(() => {
  console.log('still waiting, although the broker is healthy');
  always(false, 'the client recovers', 'no message for 20 seconds');
}, 20_000);

for (const event of ['connection_error', 'protocol_error', 'error']) rhea.on(event, () => console.log(event));
rhea.on('connection_open', () => console.log('the connection is open'));
rhea.on('disconnected', () => console.log('rhea loses the connection and reconnects'));
rhea.on('message', () => {
  console.log('receives a message');
  watchdog.refresh();
});
rhea.connect({ host: 'broker', port: 5672, idle_time_out: 3000, reconnect: 500 }).open_receiver('orders');
