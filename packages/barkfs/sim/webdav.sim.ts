/** Runs the production BarkFS code, including its gateway, journal and transport, in simulated processes. */
import { createRequire } from 'node:module';
import { defineScenario, linearizable, nodeProcess, progress, type ProcessOptions } from 'barksim';
import { treeModel } from './tree-model.ts';

/** Paths to the bundles. Without these, `tsconfig.json` would resolve to the sources, which slows down every boot. */
const BUNDLES = Object.fromEntries(
  ['barkfs/nodes', 'barksim', 'barksim/host', 'barksim/protocols', 'barksim/raft'].map((name) => [
    name,
    createRequire(import.meta.url).resolve(name),
  ]),
);

function server(patch: ProcessOptions['patch'] = {}) {
  return nodeProcess('sim/server.ts', {
    env: ({ hosts }) => ({ HOSTS: ['master', 'chunkserver', 'gateway'].flatMap((role) => hosts[role]!).join() }),
    substitutes: { ...BUNDLES, tls: 'sim/without-tls.ts' },
    onError: 'report',
    patch,
  });
}

export default defineScenario({
  name: 'webdav',
  description: 'the real BarkFS servers, with WebDAV clients racing on a few paths',
  nodes: {
    master: [3, server()],
    chunkserver: [3, server()],
    gateway: [2, server()],
    client: [4, nodeProcess('sim/client.ts', { env: ({ hosts }) => ({ GATEWAYS: hosts['gateway']!.join() }) })],
  },
  duration: '18s',
  faults: {
    on: ['master', 'chunkserver', 'gateway'],
    timeouts: ['1s', '2s', '5s'],
    kinds: [
      'crash',
      'kill',
      'pause',
      'disk-full',
      'slow-disk',
      'stalled-disk',
      'partition',
      'one-way-partition',
      'isolation',
      'slow-link',
      'connection-reset',
      'clock-step',
    ],
    until: '8s',
  },
  // Servers and clients run forever.
  rules: { disable: ['process/finishes'] },
  checks: [linearizable(treeModel), progress({ within: '9s' })],
  bugs: {
    'if-match-checks-first': {
      gateway: server({ '../src/webdav/conditions.ts': { 'return hasTag &&': 'return false &&' } }),
    },
    'move-checks-first': {
      gateway: server({
        '../src/webdav/copy-and-move.ts': {
          "if (overwrite === 'F') {": "if (overwrite === 'F') { if (existing) throw new HttpError(412, 'it exists');",
          'noReplace: true': 'noReplace: false',
        },
      }),
    },
  },
});
