import { nodeProcess } from 'barksim';
import { withTwin } from '../lib/scenarios.mjs';

export const [bug, twin] = withTwin('refunds', 'refunds/shop.mjs', (shop) => ({
  nodes: {
    bank: nodeProcess('refunds/bank.mjs'),
    shop: nodeProcess(shop),
    customer: [2, nodeProcess('refunds/customer.mjs')],
  },
}));
