/** A group of real Redis servers as a primary and its replicas. */
import { digestOf } from '@barksim/processes';
import { type DeviceHost } from '@barksim/services/internal';
import { ValueSplitter } from '@barksim/wire';
import type { ServerPlace, ServerSetup } from '../supervised/launch.ts';
import type { Protocol } from '../relay/protocol.ts';
import type { ServerLink } from '../supervised/server-link.ts';

/** A server writes its role into this file, and so keeps it through a crash. */
const CONFIG = 'redis.conf';
/** Sentinels use these commands too. */
const CHANGES_ROLE = /slaveof|replicaof/i;

export interface ReplicatedProtocol extends Protocol {
  readonly replicationPort: number;
  isReplica(): boolean;
}

/** A group of Redis servers, as far as its Sentinels depend on it. */
export interface WatchedRedis {
  /** The least size of the group with which a replica takes over from a lost primary, and accepts writes. */
  readonly leastToFailOver: number;
}

interface Role {
  /** The name of the node that a replica follows. Undefined for a primary. */
  readonly primary: string | undefined;
  readonly isInSync: boolean;
}

/** Gives each node a file with these lines. Redis needs its name as the first argument. */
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

/** The first node is the primary. */
export function withReplicas(setup: ServerSetup, port: number): ServerSetup {
  return withConfigFile(setup, ({ index, peers, addresses }) => [
    // By default, the primary waits five seconds for further replicas.
    'repl-diskless-sync-delay 0',
    ...(index === 0 ? [] : [`replicaof ${addresses[peers[0]!]} ${port}`]),
  ]);
}

/** Tells when the server gets another role. Before any fault, a replica is ready once it has the data of its primary. */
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
      onInput: (bytes) => void (mayHaveChanged ||= CHANGES_ROLE.test(bytes)),
    }),
    afterInput() {
      const current = mayHaveChanged ? askRole(link, host) : undefined;
      if (current === undefined) return undefined;
      if (current.primary !== role?.primary) tellRole(host, current);
      [role, mayHaveChanged] = [current, false];
      return undefined;
    },
    // A snapshot joins the rows of a group, and would have each one several times.
    readTables: (variant) => (role?.primary === undefined ? protocol.readTables!(variant) : {}),
  };
}

/** Returns undefined while the server is busy. */
function askRole(link: ServerLink, host: DeviceHost): Role | undefined {
  let reply = '';
  const connection = link.connect({ onData: (bytes) => void (reply += bytes), onClose() {} });
  link.send(connection, 'ROLE\r\nQUIT\r\n');
  const [name, address, , state] = new ValueSplitter().add(reply)[0]?.items?.map(({ text }) => text) ?? [];
  if (name === undefined) return undefined;
  if (name === 'master') return { primary: undefined, isInSync: true };
  return { primary: host.nameOf(address!) ?? address, isInSync: state === 'connected' };
}

function tellRole({ probe }: DeviceHost, { primary }: Role): void {
  if (primary === undefined) probe.sometimes('database/promotion');
  probe.note(
    primary === undefined ? 'is now a primary' : `is now a replica of ${primary}, whose data replaces its own`,
  );
}
