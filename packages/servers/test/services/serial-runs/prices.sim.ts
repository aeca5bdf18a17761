import { defineScenario } from '@barksim/authoring';
import { redisServer } from '@barksim/servers';
import { nodeProcess, stub } from '@barksim/services';

const send = (method: string, route: string) => async () => (await fetch(`http://prices${route}`, { method })).text();

function prices(name: string, workload: Record<string, () => Promise<unknown>>, options: object = {}) {
  const nodes = {
    prices: nodeProcess('./test/services/serial-runs/prices.mjs'),
    supplier: stub('./test/services/serial-runs/supplier.mjs'),
    redis: redisServer(),
  };
  return defineScenario({ name, nodes, faults: [], test: { steps: 4 }, workload, serialRuns: true, ...options });
}

export const staleCache = prices('stale-cache', { look: send('GET', '/price'), raise: send('PUT', '/price') });

const OFFERS = { look: send('GET', '/offer'), order: send('POST', '/orders') };
const IDLE_SUPPLIER = 'process/takes-part:supplier';
export const expiring = prices('expiring', OFFERS, { rules: { disable: [IDLE_SUPPLIER] } });
export const waivingKey = prices('waiving-key', OFFERS, {
  rules: { disable: [IDLE_SUPPLIER, 'data/compared:redis.offer'] },
});
