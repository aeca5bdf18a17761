import assert from 'node:assert/strict';
import { nodeProcess, stub } from 'barksim';
import { withControl } from '../lib/scenarios.mjs';
import { request } from '../lib/user.mjs';

async function look(product) {
  assert.equal((await request('GET', `http://shop/stock/${product}`)).body, 10 * product);
}

export const [bug, control] = withControl('stock', 'stock/shop.mjs', (shop) => ({
  nodes: { warehouse: stub('stock/warehouse.mjs'), shop: nodeProcess(shop) },
  workload: { look: ({ random }) => look(random.int(1, 9)) },
  finalCheck: () => look(1),
}));
