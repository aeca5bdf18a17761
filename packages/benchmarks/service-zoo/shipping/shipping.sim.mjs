import assert from 'node:assert/strict';
import { nodeProcess, stub } from 'barksim';
import { withControl } from '../lib/scenarios.mjs';
import { request } from '../lib/user.mjs';

async function quote(kilos) {
  assert.equal((await request('GET', `http://shipping/quotes/${kilos}`)).body, 400 + 50 * kilos);
}

export const [bug, control] = withControl('shipping', 'shipping/shipping.mjs', (shipping) => ({
  nodes: { carrier: stub('shipping/carrier.mjs'), shipping: nodeProcess(shipping) },
  workload: { quote: ({ random }) => quote(random.int(1, 20)) },
  finalCheck: () => quote(1),
}));
