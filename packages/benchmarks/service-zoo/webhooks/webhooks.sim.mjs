import { nodeProcess, stub } from 'barksim';
import { withControl } from '../lib/scenarios.mjs';

export const [bug, control] = withControl('webhooks', 'webhooks/sender.mjs', (sender) => ({
  rules: { failOnWarnings: true },
  nodes: {
    partner: stub('webhooks/partner.mjs'),
    sender: nodeProcess(sender),
    shop: stub('webhooks/shop.mjs'),
  },
}));
