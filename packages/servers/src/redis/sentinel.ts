import { baseDirectoryOf, findMachine, type ProcessState } from '@barksim/processes';
import type { DeviceHost, NodeProcess, ReplicatedProgram } from '@barksim/services/internal';
import { checkArguments, ContractError, rememberCaller, ScenarioError } from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import { looksLikeRedisCommand } from '../sessions/query-languages.ts';
import type { InstallationOptions } from '../supervised/installation.ts';
import type { ServerPlace, ServerSetup } from '../supervised/launch.ts';
import { findRelay, realServer } from '../relay/real-server.ts';
import type { ServerLink } from '../supervised/server-link.ts';
import { versionOf } from '../supervised/server-options.ts';
import { describeRedis, REDIS } from './launch.ts';
import { query } from './redis-protocol.ts';
import { withConfigFile, type ReplicatedProtocol, type WatchedRedis } from './replication.ts';

export interface SentinelOptions extends InstallationOptions {
  /** The port on which the Sentinels listen. Default: 26379. */
  readonly port?: number;
  /** The name that clients use to look up the primary. Default: `mymaster`. */
  readonly name?: string;
  /**
   * `SENTINEL SET` options. By default, `down-after-milliseconds` is 1500, `failover-timeout` is 3000, and `quorum` is
   * a majority.
   */
  readonly settings?: Readonly<Record<string, string | number>>;
}

/** The servers that the Sentinels watch. */
interface Target {
  readonly group: string;
  readonly port: number;
}

const OPTIONS = s.object<SentinelOptions>({
  port: s.port,
  name: s.matching(/^[\w.-]+$/, "a word, such as 'mymaster'"),
  settings: s.anObject("values by name, such as { 'down-after-milliseconds': 5000 }"),
  version: versionOf(REDIS),
  binary: s.nonBlank('a path'),
});

/** Shorter timeouts than Sentinel's defaults of 30 seconds and three minutes, which would outlast most runs. */
const DEFAULT_SETTINGS = { 'down-after-milliseconds': 1_500, 'failover-timeout': 3_000 };
/** The largest `down-after-milliseconds` for which a failover fits into the two minutes that a final check waits. */
const MAX_DOWN_MILLIS = 60_000;

/**
 * Runs a real Redis Sentinel, on port 26379 by default. It monitors the `target` group, such as `'redis'` or
 * `'redis:6380'`, and promotes a replica when the primary fails. Requires Linux with Redis installed.
 *
 * @example
 * import { redisSentinel, redisServer } from 'barksim/servers';
 *
 * const nodes = { redis: [2, redisServer({ replication: true })], sentinel: [3, redisSentinel('redis')] };
 */
export function redisSentinel(target: string, options: SentinelOptions = {}): NodeProcess {
  const base = baseDirectoryOf(redisSentinel);
  const locate = rememberCaller(redisSentinel);
  const watched = checkArguments(locate, () => {
    s.checkOptions(options, OPTIONS, 'redisSentinel()');
    return parseTarget(target);
  });
  const { port = 26_379 } = options;
  const refuse = (): never => {
    const expected = `a group such as ${watched.group}: [2, redisServer({ replication: true })]`;
    throw new ScenarioError(
      `redisSentinel() cannot watch ${target}: expected ${expected}, at port ${watched.port}`,
      locate(),
    );
  };
  const describe = (): ServerSetup =>
    withConfigFile(describeRedis(options, base, port, ['--sentinel']), (place) =>
      (place.hosts[watched.group]?.length ?? 0) > 0 ? listConfig(place, watched, { ...options, port }) : refuse(),
    );
  const server = realServer({
    listening: { port },
    describe,
    createProtocol: (link, host) => ({
      waitsForClient: true,
      afterInput: (isTick) => (isTick && isWrongTarget(host, watched) ? refuse() : undefined),
      isFailingOver: () => leadsFailover(link) || lacksOnePrimary(host, watched),
      query,
    }),
    isQuery: looksLikeRedisCommand,
  });
  return Object.assign(server, describeReplacements(watched, options));
}

/** Lets faults permanently remove the primary or a Sentinel. Replicas are spared, as their clients can't fail over. */
function describeReplacements(target: Target, { settings }: SentinelOptions): ReplicatedProgram {
  const { quorum = 1, 'down-after-milliseconds': downMillis = 0 } = settings ?? {};
  return {
    listReplaceable(group, { roster, programs }) {
      const sentinels = roster.groups[group]!;
      const servers = roster.groups[target.group] ?? [];
      const { minSizeForFailover = Infinity } = (programs[target.group] ?? {}) as Partial<WatchedRedis>;
      const canAgree = Number(quorum) <= sentinels.length && Number(downMillis) <= MAX_DOWN_MILLIS;
      return [
        ...(canAgree && servers.length >= minSizeForFailover ? [servers[0]!] : []),
        ...(sentinels.length > 2 ? sentinels : []),
      ];
    },
  };
}

function parseTarget(target: string): Target {
  const [, group, port = '6379'] = (typeof target === 'string' && /^([^:/]+)(?::(\d+))?$/.exec(target)) || [];
  if (group !== undefined) return { group, port: Number(port) };
  throw new ContractError("invalid target for redisSentinel(): expected the name of a group, such as 'redis'");
}

/** Returns a Sentinel's config lines. They list all nodes up front, because discovery would take ten seconds. */
function listConfig(
  { index, peers, hosts, addresses }: ServerPlace,
  target: Target,
  options: SentinelOptions,
): string[] {
  const { name = 'mymaster', port } = options;
  const { quorum = Math.floor(peers.length / 2) + 1, ...settings } = options.settings ?? {};
  const [primary, ...replicas] = hosts[target.group]!.map((host) => `${addresses[host]} ${target.port}`);
  const others = peers.filter((_peer, position) => position !== index);
  return [
    `myid ${idOf(index)}`,
    `monitor ${name} ${primary} ${quorum}`,
    ...Object.entries({ ...DEFAULT_SETTINGS, ...settings }).map(([key, value]) => `${key} ${name} ${value}`),
    ...replicas.map((replica) => `known-replica ${name} ${replica}`),
    ...others.map((peer) => `known-sentinel ${name} ${addresses[peer]} ${port} ${idOf(peers.indexOf(peer))}`),
  ].map((line) => `sentinel ${line}`);
}

function idOf(index: number): string {
  return String(index + 1).padStart(40, '0');
}

/** Whether the target isn't a replicated Redis group. This can only be checked after all nodes have booted. */
function isWrongTarget(host: DeviceHost, target: Target): boolean {
  return host.probe.isUndisturbed() && protocolOf(listStates(host, target)[0]!)?.replicationPort !== target.port;
}

/** Whether this Sentinel is running a failover. It reports `failover-state` as soon as it becomes a candidate. */
function leadsFailover(link: ServerLink): boolean {
  return query(link, 'SENTINEL MASTERS\r\nQUIT').some((line) => line.includes('failover-state'));
}

/** Whether a former primary still needs to be demoted, or a lost one needs to be replaced. */
function lacksOnePrimary(host: DeviceHost, target: Target): boolean {
  const primaries = listStates(host, target).filter(isLivePrimary).length;
  return primaries > 1 || (primaries === 0 && host.place.hosts[target.group]!.some((name) => host.isLost(name)));
}

function isLivePrimary(state: ProcessState): boolean {
  return findMachine(state)?.main.isDead === false && protocolOf(state)?.isReplica?.() === false;
}

function listStates(host: DeviceHost, { group }: Target): ProcessState[] {
  return host.place.hosts[group]!.map((name) => host.stateOf(name));
}

function protocolOf(state: ProcessState): Partial<ReplicatedProtocol> | undefined {
  return findRelay(state)?.protocol;
}
