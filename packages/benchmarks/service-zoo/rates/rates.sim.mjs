import { nodeProcess } from 'barksim';
import { withTwin } from '../lib/scenarios.mjs';

export const [bug, twin] = withTwin('rates', 'rates/poller.mjs', (poller) => ({
  nodes: { exchange: nodeProcess('rates/exchange.mjs'), poller: nodeProcess(poller) },
}));
