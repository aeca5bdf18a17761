// Knows two servers, and publishes a large message to the first one.
import { connect } from '@nats-io/transport-node';
import { always } from 'barksim/inside';

const connection = await connect({
  servers: ['first', 'second'],
  noRandomize: true,
  pingInterval: 1000,
  timeout: 1000,
});
console.log('is connected to the first server');

setTimeout(() => {
  console.log('publishes 200 KB');
  connection.publish('images', Buffer.alloc(200_000));
}, 3000);

function complain() {
  console.log('has not tried the second server, which is healthy');
  always(false, 'the client leaves a hanging server', 'still with the first server 10 seconds after noticing');
}

let patience;
for await (const { type } of connection.status()) {
  if (type === 'reconnect') clearTimeout(patience);
  if (type === 'staleConnection') {
    console.log('notices that its pings get no reply');
    patience ??= setTimeout(complain, 10_000);
  }
}
