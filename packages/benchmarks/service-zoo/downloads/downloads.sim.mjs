import { nodeProcess } from 'barksim';
import { withTwin } from '../lib/scenarios.mjs';

export const [bug, twin] = withTwin('downloads', 'downloads/server.mjs', (server) => ({
  nodes: { server: nodeProcess(server), visitor: nodeProcess('downloads/visitor.mjs') },
}));
