import { eventually, nodeProcess } from 'barksim';
import { withControl } from '../lib/scenarios.mjs';

export const [bug, control] = withControl('presence', 'presence/server.mjs', (server) => ({
  nodes: { server: nodeProcess(server), user: [2, nodeProcess('presence/user.mjs')] },
  duration: '60s',
  checks: [
    eventually('only existing users are online', (nodes) => {
      const { online } = nodes.server.state.exposed;
      return online <= nodes.user.length || `${online} of ${nodes.user.length} users are online`;
    }),
  ],
}));
