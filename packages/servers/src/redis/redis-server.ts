import { baseDirectoryOf } from '@barksim/processes';
import type { NodeProcess } from '@barksim/services';
import { checkArguments, rememberCaller } from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import type { LiveSetup } from '../live/live-setup.ts';
import type { PortOptions } from '../process/listen.ts';
import { looksLikeRedisCommand } from '../sessions/query-languages.ts';
import type { InstallationOptions } from '../supervised/installation.ts';
import { realServer } from '../relay/real-server.ts';
import { SERVER_OPTIONS, settingsExcept, versionOf } from '../supervised/server-options.ts';
import { describeRedis, REDIS } from './launch.ts';
import { createProtocol } from './redis-protocol.ts';
import { followRole, withReplicas, type WatchedRedis } from './replication.ts';

export interface RedisOptions extends Partial<PortOptions>, InstallationOptions {
  /** When writes become durable: before the reply, at most a second later, or not at all. Default: `always`. */
  readonly persistence?: 'always' | 'everysec' | 'never';
  /** Makes the first node of the group a primary, and the others its replicas. Default: false. */
  readonly replication?: boolean;
  /** `redis.conf` settings, such as `{ 'min-replicas-to-write': 1 }`. */
  readonly settings?: Readonly<Record<string, string | number | boolean>>;
}

const FIXED_SETTINGS = ['port', 'bind', 'dir', 'daemonize', 'requirepass', 'appendonly', 'appendfsync', 'replicaof'];
const OPTIONS = s.object<RedisOptions>({
  ...SERVER_OPTIONS,
  version: versionOf(REDIS),
  persistence: s.oneOf(['always', 'everysec', 'never']),
  replication: s.trueOrFalse,
  settings: settingsExcept(FIXED_SETTINGS, "{ maxmemory: '10mb' }"),
});

/** Redis's default for `tcp-keepalive`. */
const KEEP_ALIVE_MILLIS = 300_000;

/**
 * Runs a real Redis 7 or 8 server on virtual time, on port 6379 by default. It accepts any user and password. With the
 * default `persistence`, acknowledged writes survive a crash. Requires Linux with Redis installed.
 *
 * @example
 * import { redisServer } from 'barksim/servers';
 *
 * const nodes = { redis: redisServer({ persistence: 'everysec' }) };
 */
export function redisServer(options: RedisOptions = {}): NodeProcess {
  checkArguments(rememberCaller(redisServer), () => s.checkOptions(options, OPTIONS, 'redisServer()'));
  const { port = 6379, failures = {}, replication = false } = options;
  const setup = describeRedis(options, baseDirectoryOf(redisServer), port, argumentsOf(options));
  const server = realServer({
    listening: { port, failures, keepAliveMillis: KEEP_ALIVE_MILLIS },
    describe: () => (replication ? withReplicas(setup, port) : setup),
    createProtocol: (link, host) =>
      replication ? followRole(createProtocol(link), link, host, port) : createProtocol(link),
    isQuery: looksLikeRedisCommand,
    isDatabase: true,
  });
  const live: LiveSetup = { kind: 'redis', port, prepare: () => setup.prepare() };
  return Object.assign(server, { live }, replication ? describeForSentinels(options) : {});
}

function describeForSentinels({ settings = {} }: RedisOptions): WatchedRedis {
  const isPromotable = Number(settings['replica-priority'] ?? settings['slave-priority'] ?? 1) > 0;
  const awaited = Number(settings['min-replicas-to-write'] ?? settings['min-slaves-to-write'] ?? 0);
  return { minSizeForFailover: isPromotable ? awaited + 2 : Infinity };
}

function argumentsOf({ persistence = 'always', settings }: RedisOptions): string[] {
  const durability = persistence === 'never' ? { appendonly: 'no' } : { appendonly: 'yes', appendfsync: persistence };
  return Object.entries({ save: '', ...settings, ...durability }).flatMap(([name, value]) => [
    `--${name}`,
    spell(value),
  ]);
}

function spell(value: unknown): string {
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  return String(value);
}
