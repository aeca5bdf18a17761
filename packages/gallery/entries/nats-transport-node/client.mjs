// A NATS client that is configured with two servers and publishes a large message to the first one.
import { connect } from '@nats-io/transport-node';
import { always } from 'barksim/inside';

const connection = await connect({
  servers: ['first', 'second'],
  noRandomize: true,
  pingInterval: 1000,
  timeout: 1000,
});
console.log('connects to the first server');

setTimeout(() => {
  console.log('publishes 200 KB');
  connection.publish('images', Buffer.alloc(200_000));
}, 3000);

function reportNoFailover() {
  console.log('has not tried the second server, which is healthy');
  always(false, 'the client leaves a hanging server', 'no failover within 10 seconds of detecting the hang');
}

let watchdog;
for await (const { type } of connection.status()) {
  if (type === 'reconnect') clearTimeout(watchdog);
  if (type === 'staleConnection') {
    console.log('notices that its pings are going unanswered');
    watchdog ??= setTimeout(reportNoFailover, 10_000);
  }
}
