import { nodeProcess } from 'barksim';
import { withTwin } from '../lib/scenarios.mjs';

export const [bug, twin] = withTwin('webhooks', 'webhooks/sender.mjs', (sender) => ({
  nodes: {
    partner: nodeProcess('webhooks/partner.mjs'),
    sender: nodeProcess(sender),
    shop: nodeProcess('webhooks/shop.mjs'),
  },
}));
