/** Runs a real etcd cluster. */
import type { NodeProcess } from '@barksim/services';
import * as s from '@barksim/sim-core/schema';
import { defineServer } from '../process/define-server.ts';
import type { Product } from '../supervised/installation.ts';
import type { NodeLaunch, ServerPlace } from '../supervised/launch.ts';
import { SERVER_OPTIONS, settingsExcept } from '../supervised/server-options.ts';
import { clusterServer, type ClusterOptions } from './cluster-server.ts';

export interface EtcdOptions extends ClusterOptions {
  /** etcd flags without the leading dashes, such as `{ 'snapshot-count': 10 }`. */
  readonly settings?: Readonly<Record<string, string | number | boolean>>;
}

export const ETCD: Product = {
  name: 'etcd',
  programs: ['etcd'],
  variable: 'BARKSIM_ETCD',
  packages: { apt: 'etcd-server', dnf: 'etcd', conda: 'etcd' },
  versions: [3],
  foldersOf: () => [],
  readVersion: (output) => /etcd Version: \d\S*/.exec(output)?.[0].replace('Version: ', ''),
};

const PEER_PORT = 2380;

/** The flags that set a member's name, addresses and data directory. `port` is the client port. */
const FIXED_FLAGS: Readonly<Record<string, (place: ServerPlace, port: number) => string>> = {
  name: ({ name }) => name,
  'data-dir': () => '/data',
  'listen-client-urls': (_place, port) => `http://0.0.0.0:${port}`,
  'advertise-client-urls': ({ name }, port) => `http://${name}:${port}`,
  'listen-peer-urls': () => `http://0.0.0.0:${PEER_PORT}`,
  'initial-advertise-peer-urls': ({ name }) => `http://${name}:${PEER_PORT}`,
  'initial-cluster': ({ peers }) => peers.map((peer) => `${peer}=http://${peer}:${PEER_PORT}`).join(','),
};

const SETTINGS = settingsExcept(Object.keys(FIXED_FLAGS), "{ 'snapshot-count': 10 }");

/**
 * Runs a real etcd server, on port 2379 by default. All nodes in the group form one cluster. Requires Linux with etcd
 * installed.
 *
 * @example
 * import { etcdServer } from 'barksim/servers';
 *
 * const nodes = { etcd: [3, etcdServer({ settings: { 'snapshot-count': 10 } })] };
 */
export function etcdServer(options: EtcdOptions = {}): NodeProcess {
  return defineServer(etcdServer, ({ base }) => {
    s.checkOptions(options, s.object<EtcdOptions>({ ...SERVER_OPTIONS, settings: SETTINGS }), 'etcdServer()');
    const { port = 2379, settings = {} } = options;
    return clusterServer(options, base, {
      product: ETCD,
      port,
      healthChecksOf: () => [{ port, path: '/health' }],
      forNode: (place) => launchMember(place, port, settings),
    });
  });
}

function launchMember(place: ServerPlace, port: number, settings: object): NodeLaunch {
  const fixed = Object.entries(FIXED_FLAGS).map(([name, valueAt]) => [name, valueAt(place, port)]);
  return { args: [...fixed, ...Object.entries(settings)].map(([name, value]) => `--${name}=${value}`) };
}
