import { nodeProcess } from 'barksim';
import { withTwin } from '../lib/scenarios.mjs';

export const [bug, twin] = withTwin('thumbnails', 'thumbnails/service.mjs', (service) => ({
  nodes: { service: nodeProcess(service), user: nodeProcess('thumbnails/user.mjs') },
}));
