import { nodeProcess, stub } from 'barksim';
import { SAVES_FILES, withTwin } from '../lib/scenarios.mjs';

export const [bug, twin] = withTwin('refunds', 'refunds/shop.mjs', (shop) => ({
  nodes: {
    bank: nodeProcess('refunds/bank.mjs', SAVES_FILES),
    shop: nodeProcess(shop),
    customer: [2, stub('refunds/customer.mjs')],
  },
}));
