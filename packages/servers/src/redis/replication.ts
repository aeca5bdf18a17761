/** Runs a Redis group as a primary with replicas. */
import { digestOf } from '@barksim/processes';
import { type DeviceHost } from '@barksim/services/internal';
import type { ServerPlace, ServerSetup } from '../supervised/launch.ts';
import type { Protocol } from '../relay/protocol.ts';
import type { ServerLink } from '../supervised/server-link.ts';
import { ask } from './redis-protocol.ts';

/** Redis saves its role in this file, so the role survives a crash. */
const CONFIG = 'redis.conf';
/** Matches the commands that change a server's role, which Sentinels use too. */
const CHANGES_ROLE = /slaveof|replicaof/i;

export interface ReplicatedProtocol extends Protocol {
  readonly replicationPort: number;
  isReplica(): boolean;
}

export interface WatchedRedis {
  /** The minimum group size at which a replica can take over from a lost primary and accept writes. */
  readonly minSizeForFailover: number;
}

interface Role {
  /** The name of the node that a replica follows. Undefined for a primary. */
  readonly primary: string | undefined;
  readonly isInSync: boolean;
}

/** Gives each node a config file with the given lines. Redis requires the file name as its first argument. */
export function withConfigFile(setup: ServerSetup, listLines: (place: ServerPlace) => readonly string[]): ServerSetup {
  return {
    digest: digestOf(setup.digest, CONFIG),
    prepare() {
      const { launch, image } = setup.prepare();
      return { launch: { ...launch, args: [CONFIG, ...launch.args] }, image };
    },
    forNode: (place) => ({ files: { [CONFIG]: `${listLines(place).join('\n')}\n` } }),
  };
}

/** Makes the first node the primary and the others its replicas. */
export function withReplicas(setup: ServerSetup, port: number): ServerSetup {
  return withConfigFile(setup, ({ index, peers, addresses }) => [
    // By default, the primary waits five seconds for further replicas.
    'repl-diskless-sync-delay 0',
    ...(index === 0 ? [] : [`replicaof ${addresses[peers[0]!]} ${port}`]),
  ]);
}

/** Reports role changes. Until the first fault, a replica only counts as ready once it has synced with its primary. */
export function followRole(protocol: Protocol, link: ServerLink, host: DeviceHost, port: number): ReplicatedProtocol {
  let role: Role | undefined;
  let mayHaveChanged = false;
  return {
    ...protocol,
    replicationPort: port,
    isReplica: () => role?.primary !== undefined,
    isReady() {
      role = askRole(link, host);
      return role !== undefined && (role.isInSync || !host.probe.isUndisturbed());
    },
    openSession: (client) => ({
      ...protocol.openSession?.(client),
      fromClient: (bytes) => void (mayHaveChanged ||= CHANGES_ROLE.test(bytes)),
    }),
    afterInput() {
      const current = mayHaveChanged ? askRole(link, host) : undefined;
      if (current === undefined) return undefined;
      if (current.primary !== role?.primary) reportRole(host, current);
      role = current;
      mayHaveChanged = false;
      return undefined;
    },
    // Replicas return no tables, or their rows would be counted twice for the group.
    readTables: (variant) => (role?.primary === undefined ? protocol.readTables!(variant) : {}),
  };
}

/** Returns the server's role, or undefined if the server is busy. */
function askRole(link: ServerLink, host: DeviceHost): Role | undefined {
  const [name, address, , state] = ask(link, 'ROLE\r\nQUIT')[0]?.items?.map(({ text }) => text) ?? [];
  if (name === undefined) return undefined;
  if (name === 'master') return { primary: undefined, isInSync: true };
  return { primary: host.nameOf(address!) ?? address, isInSync: state === 'connected' };
}

function reportRole({ probe }: DeviceHost, { primary }: Role): void {
  if (primary === undefined) probe.sometimes('database/promotion');
  probe.note(
    primary === undefined ? 'is now a primary' : `is now a replica of ${primary}, whose data replaces its own`,
  );
}
