import { connect } from '@nats-io/transport-node';
import { defineScenario } from 'barksim';
import { natsServer } from 'barksim/servers';

let nats;

export default defineScenario({
  name: 'nats',
  nodes: { nats: [3, natsServer()] },
  faults: { kinds: ['crash', 'partition', 'pause'], timeouts: ['2s'] },
  test: { steps: 12, pause: '1s' },
  async setup() {
    nats = await connect({ servers: 'nats1', maxReconnectAttempts: -1 });
    const stream = JSON.stringify({ name: 'orders', num_replicas: 3 });
    await nats.request('$JS.API.STREAM.CREATE.orders', stream, { timeout: 10_000 });
  },
  workload: {
    publish: ({ id, attempt }) => attempt(() => nats.request('orders', id)),
    count: ({ attempt }) => attempt(() => nats.request('$JS.API.STREAM.INFO.orders')),
  },
});
