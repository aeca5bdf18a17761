/** Code shared by etcd and NATS. A group's nodes start without data and form a cluster on their own. */
import { digestOf } from '@barksim/processes';
import { type NodeProcess, type ReplicatedProgram } from '@barksim/services/internal';
import { SECOND } from '@barksim/sim-core';
import type { PortOptions } from '../process/listen.ts';
import { findInstallation, type InstallationOptions, type Product } from '../supervised/installation.ts';
import type { NodeLaunch, ServerPlace, ServerSetup } from '../supervised/launch.ts';
import type { CreateProtocol } from '../relay/protocol.ts';
import { realServer } from '../relay/real-server.ts';
import { healthProbe, type HealthCheck } from './health-probe.ts';

export interface ClusterOptions extends Partial<PortOptions>, Pick<InstallationOptions, 'binary'> {
  readonly settings?: object;
}

interface ClusterRecipe {
  readonly product: Product;
  readonly port: number;
  /** Returns the checks that must pass, in order, before the member can serve clients. */
  healthChecksOf(place: ServerPlace): HealthCheck[];
  forNode(place: ServerPlace): NodeLaunch;
}

/** The TCP keep-alive time. This is Go's default, since etcd and NATS are both written in Go. */
const KEEP_ALIVE_MILLIS = 15_000;
const HEAD_START_MICROS = 5 * SECOND;
/** Lets faults permanently remove any one member of a cluster of three or more, since a majority remains. */
const WITH_MAJORITY: ReplicatedProgram = {
  listReplaceable: (group, { roster }) => (roster.groups[group]!.length > 2 ? roster.groups[group]! : []),
};

/** Defines a cluster member. Relative paths are resolved against `base`. */
export function clusterServer(options: ClusterOptions, base: string, recipe: ClusterRecipe): NodeProcess {
  const { product, port, forNode } = recipe;
  const { binary, failures, settings = {} } = options;
  const setup: ServerSetup = {
    digest: digestOf(product.name, port, binary, settings),
    prepare() {
      const installation = findInstallation(product, options, base);
      return { launch: { installation, args: [], port }, image: new Map() };
    },
    forNode,
  };
  const server = realServer({
    listening: { port, keepAliveMillis: KEEP_ALIVE_MILLIS, ...(failures && { failures }) },
    describe: () => setup,
    createProtocol: waitingForCluster(recipe),
  });
  return Object.assign(server, { ready: { port } }, WITH_MAJORITY);
}

/** Keeps clients out until a member's health checks pass. This only applies to its first boot, not to restarts. */
function waitingForCluster({ healthChecksOf }: ClusterRecipe): CreateProtocol {
  return (link, { place }, previous) => {
    if (previous !== undefined) return {};
    const probes = healthChecksOf(place).map((check) => healthProbe(link, check));
    return {
      isReady: () => probes.every((poll) => poll()),
      headStartMicros: place.peers.length === 1 ? HEAD_START_MICROS : 0,
    };
  };
}
