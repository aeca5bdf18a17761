import { defineScenario } from 'barksim';
import { etcdServer } from 'barksim/servers';

async function call(random, method, fields) {
  const url = `http://etcd${random.int(1, 3)}:2379/v3/kv/${method}`;
  const body = JSON.stringify({ key: btoa('key'), ...fields });
  await (await fetch(url, { method: 'POST', body, signal: AbortSignal.timeout(1000) })).text();
}

export default defineScenario({
  name: 'etcd',
  nodes: { etcd: [3, etcdServer()] },
  faults: { kinds: ['crash', 'partition', 'pause'], timeouts: ['1s'] },
  test: { steps: 12, pause: '500ms' },
  workload: {
    put: ({ id, random }) => call(random, 'put', { value: btoa(id) }),
    get: ({ random }) => call(random, 'range'),
  },
});
