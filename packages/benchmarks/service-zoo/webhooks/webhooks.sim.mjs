import { nodeProcess, stub } from 'barksim';
import { withTwin } from '../lib/scenarios.mjs';

export const [bug, twin] = withTwin('webhooks', 'webhooks/sender.mjs', (sender) => ({
  rules: { failOnWarnings: true },
  nodes: {
    partner: stub('webhooks/partner.mjs'),
    sender: nodeProcess(sender),
    shop: stub('webhooks/shop.mjs'),
  },
}));
