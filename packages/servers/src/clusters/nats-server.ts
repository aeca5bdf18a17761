/** Runs a real NATS cluster with JetStream. */
import type { NodeProcess } from '@barksim/services';
import * as s from '@barksim/sim-core/schema';
import { defineServer } from '../process/define-server.ts';
import type { Product } from '../supervised/installation.ts';
import type { NodeLaunch, ServerPlace } from '../supervised/launch.ts';
import { SERVER_OPTIONS, settingsExcept } from '../supervised/server-options.ts';
import { clusterServer, type ClusterOptions } from './cluster-server.ts';
import type { HealthCheck } from './health-probe.ts';

export interface NatsOptions extends ClusterOptions {
  /** Entries for the server's configuration file, such as `{ jetstream: { sync_interval: 'always' } }`. */
  readonly settings?: Readonly<Record<string, unknown>>;
}

export const NATS: Product = {
  name: 'NATS',
  programs: ['nats-server'],
  variable: 'BARKSIM_NATS',
  packages: { apt: 'nats-server' },
  versions: [2],
  foldersOf: () => ['/usr/sbin'],
  readVersion: (output) => /nats-server: v\d\S*/.exec(output)?.[0].replace('nats-server: v', 'NATS '),
};

const ROUTE_PORT = 6222;
const MONITORING_PORT = 8222;
const CONFIGURATION_FILE = 'nats.conf';
const FIXED_SETTINGS = ['server_name', 'host', 'port', 'listen', 'http', 'http_port', 'store_dir', 'cluster'];
const SETTINGS = settingsExcept(FIXED_SETTINGS, '{ max_payload: 4096 }', s.anything);

/**
 * Runs a real NATS server with JetStream, on port 4222 by default. All nodes in the group form one cluster. Requires
 * Linux with NATS installed.
 *
 * @example
 * import { natsServer } from 'barksim/servers';
 *
 * const nodes = { nats: [3, natsServer({ settings: { max_payload: 4096 } })] };
 */
export function natsServer(options: NatsOptions = {}): NodeProcess {
  return defineServer(natsServer, ({ base }) => {
    s.checkOptions(options, s.object<NatsOptions>({ ...SERVER_OPTIONS, settings: SETTINGS }), 'natsServer()');
    const { port = 4222, settings = {} } = options;
    const forNode = (place: ServerPlace): NodeLaunch => launchMember(place, port, settings);
    return clusterServer(options, base, { product: NATS, port, healthChecksOf, forNode });
  });
}

/**
 * Checks that a member is healthy and connected to all its peers. JetStream may elect a leader before all members are
 * connected, and NATS drops messages between unconnected members.
 */
function healthChecksOf({ peers }: ServerPlace): HealthCheck[] {
  const hasAllRoutes = (reply: string): boolean =>
    new Set(reply.match(/"remote_id": ?"\w+"/g)).size === peers.length - 1;
  return [
    { port: MONITORING_PORT, path: '/healthz' },
    { port: MONITORING_PORT, path: '/routez', accepts: hasAllRoutes },
  ];
}

function launchMember({ name, peers }: ServerPlace, port: number, settings: Record<string, unknown>): NodeLaunch {
  const routes = peers.filter((peer) => peer !== name).map((peer) => `nats://${peer}:${ROUTE_PORT}`);
  const configuration = {
    jetstream: true,
    ...settings,
    server_name: name,
    port,
    http_port: MONITORING_PORT,
    store_dir: '/data',
    ...(routes.length > 0 && { cluster: { name: 'barksim', port: ROUTE_PORT, routes } }),
  };
  return {
    args: ['--config', CONFIGURATION_FILE],
    files: { [CONFIGURATION_FILE]: JSON.stringify(configuration, undefined, 2) },
  };
}
