import { nodeProcess, stub } from 'barksim';
import { withTwin } from '../lib/scenarios.mjs';

export const [bug, twin] = withTwin('downloads', 'downloads/server.mjs', (server) => ({
  rules: { failOnWarnings: true },
  nodes: { server: nodeProcess(server), visitor: stub('downloads/visitor.mjs') },
}));
