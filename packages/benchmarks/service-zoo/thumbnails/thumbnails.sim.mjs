import { nodeProcess, stub } from 'barksim';
import { withControl } from '../lib/scenarios.mjs';

export const [bug, control] = withControl('thumbnails', 'thumbnails/service.mjs', (service) => ({
  nodes: { service: nodeProcess(service), user: stub('thumbnails/user.mjs') },
}));
