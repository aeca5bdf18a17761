import { nodeProcess, stub } from 'barksim';
import { redisServer } from 'barksim/servers';
import { withControl } from '../lib/scenarios.mjs';

export const [bug, control] = withControl('quota', 'quota/api.mjs', (api) => ({
  nodes: { redis: redisServer(), api: nodeProcess(api), user: [2, stub('quota/user.mjs')] },
}));
