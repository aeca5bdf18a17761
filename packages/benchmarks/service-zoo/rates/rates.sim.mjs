import { nodeProcess } from 'barksim';
import { withControl } from '../lib/scenarios.mjs';

export const [bug, control] = withControl('rates', 'rates/poller.mjs', (poller) => ({
  nodes: { exchange: nodeProcess('rates/exchange.mjs'), poller: nodeProcess(poller) },
}));
