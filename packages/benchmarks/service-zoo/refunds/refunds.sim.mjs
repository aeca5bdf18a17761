import { nodeProcess, stub } from 'barksim';
import { SAVES_FILES, withControl } from '../lib/scenarios.mjs';

export const [bug, control] = withControl('refunds', 'refunds/shop.mjs', (shop) => ({
  nodes: {
    bank: nodeProcess('refunds/bank.mjs', SAVES_FILES),
    shop: nodeProcess(shop),
    customer: [2, stub('refunds/customer.mjs')],
  },
}));
