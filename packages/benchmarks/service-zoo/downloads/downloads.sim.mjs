import { nodeProcess, stub } from 'barksim';
import { withControl } from '../lib/scenarios.mjs';

export const [bug, control] = withControl('downloads', 'downloads/server.mjs', (server) => ({
  nodes: { server: nodeProcess(server), visitor: stub('downloads/visitor.mjs') },
}));
