import { nodeProcess, stub } from 'barksim';
import { redisServer } from 'barksim/servers';
import { withTwin } from '../lib/scenarios.mjs';

export const [bug, twin] = withTwin('quota', 'quota/api.mjs', (api) => ({
  nodes: { redis: redisServer(), api: nodeProcess(api), user: [2, stub('quota/user.mjs')] },
}));
