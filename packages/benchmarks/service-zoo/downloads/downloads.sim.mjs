import { nodeProcess, stub } from 'barksim';
import { withTwin } from '../lib/scenarios.mjs';

export const [bug, twin] = withTwin('downloads', 'downloads/server.mjs', (server) => ({
  nodes: { server: nodeProcess(server), visitor: stub('downloads/visitor.mjs') },
}));
