import { nodeProcess, stub } from 'barksim';
import { withTwin } from '../lib/scenarios.mjs';

export const [bug, twin] = withTwin('thumbnails', 'thumbnails/service.mjs', (service) => ({
  nodes: { service: nodeProcess(service), user: stub('thumbnails/user.mjs') },
}));
