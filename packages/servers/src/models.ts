/** The servers that are models: they speak the protocols of their originals, and need no installation. */
import {
  checkArguments,
  checkName,
  checkOptionNames,
  ContractError,
  rememberCaller,
  type OptionNames,
} from '@barksim/sim-core';
import { baseDirectoryOf } from '@barksim/processes';
import { nodeProcess, stub, type NodeProcess } from '@barksim/services/internal';
import { PERSISTENCES } from './journal.ts';
import type { KafkaSettings } from './kafka/server.ts';
import type { PortOptions } from './process/listen.ts';
import type { LoadBalancerSettings } from './load-balancer/server.ts';
import type { InstallationOptions } from './supervised/installation.ts';
import { realRedis, type RealRedisOptions } from './redis/real-redis.ts';
import type { RedisSettings } from './redis/server.ts';
import { SETTINGS_VARIABLE } from './process/settings.ts';
import { DEFAULT_SMTP_PORT, MAILS_PORT, type SmtpOptions } from './smtp/contract.ts';
import type { TemporarySetup } from './temporary/temporary-server.ts';

export type KafkaOptions = Partial<KafkaSettings>;

export interface RedisOptions extends Partial<RedisSettings>, RealRedisOptions {
  /** Runs the real Redis 7 or 8 instead of the model. It must be installed, and runs only on Linux. Default: false. */
  readonly real?: boolean | InstallationOptions;
}

export interface LoadBalancerOptions {
  /** The port on which the load balancer listens. Default: 80. */
  readonly port?: number;
}

const SERVER: OptionNames<PortOptions> = { port: true, failures: true };
const REDIS: OptionNames<RedisOptions> = {
  ...SERVER,
  persistence: true,
  real: true,
  replication: true,
  settings: true,
};
const KAFKA: OptionNames<KafkaOptions> = { ...SERVER, persistence: true, host: true };

/** Throws ScenarioError if an option of the function `server` is unknown. */
function checkOptions(server: Function, options: RedisOptions, names: object): void {
  checkArguments(rememberCaller(server), () => {
    checkOptionNames(options, names, `${server.name}()`);
    const { persistence = 'always' } = options;
    checkName(persistence, PERSISTENCES, `persistence '${persistence}'`);
  });
}

// The programs are compiled, also for the tests of this package.
function serverProcess(program: URL, settings: object, temporary?: TemporarySetup): NodeProcess {
  const server = nodeProcess(program, { env: { [SETTINGS_VARIABLE]: JSON.stringify(settings) }, onError: 'report' });
  return Object.assign(server, { isReadyMade: true, temporary });
}

/**
 * Redis 7.2 without a cluster: strings, hashes, lists, sets, sorted sets, transactions, pub/sub and Lua scripts. Port 6379.
 * By default, a crash loses nothing that the server has confirmed. For other commands, such as streams, set `real`.
 *
 * @example
 * import { redisServer } from 'barksim/servers';
 *
 * const nodes = { redis: redisServer({ persistence: 'everysec' }) };
 */
export function redisServer(options: RedisOptions = {}): NodeProcess {
  checkOptions(redisServer, options, REDIS);
  const { real = false, ...given } = options;
  const settings = { port: 6379, persistence: 'always', ...given } satisfies RedisSettings;
  checkArguments(rememberCaller(redisServer), () => {
    if (typeof (given.replication ?? false) !== 'boolean')
      throw new ContractError('invalid `replication` of redisServer(): expected true or false');
    if (real === false && (given.replication === true || given.settings !== undefined))
      throw new ContractError('the model of Redis has neither `replication` nor `settings`: expected `real: true` too');
  });
  if (real === false)
    return serverProcess(new URL('../dist/redis/main.js', import.meta.url), settings, {
      port: settings.port,
      start: async () => (await import('./redis/server.ts')).temporaryRedis(),
    });
  const base = baseDirectoryOf(redisServer);
  return checkArguments(rememberCaller(redisServer), () => {
    if (real !== true) checkOptionNames(real, { version: true, binary: true }, '`real`');
    return realRedis(settings, real === true ? {} : real, base);
  });
}

/**
 * One Kafka broker: topics, idempotent producers and consumer groups, without transactions. Port 9092. By default, a crash
 * loses nothing that the broker has confirmed.
 *
 * @example
 * import { kafkaServer } from 'barksim/servers';
 *
 * const nodes = { kafka: kafkaServer() };
 */
export function kafkaServer(options: KafkaOptions = {}): NodeProcess {
  checkOptions(kafkaServer, options, KAFKA);
  const program = new URL('../dist/kafka/main.js', import.meta.url);
  return serverProcess(program, { port: 9092, persistence: 'always', ...options } satisfies KafkaSettings);
}

/**
 * A mail server that accepts any login and any recipient. Port 587. `http://NODE:8025/mails` has its mails as JSON, oldest
 * first. It is a stub: faults disturb its connections, but it never loses a mail.
 *
 * @example
 * import { smtpServer } from 'barksim/servers';
 *
 * const nodes = { mail: smtpServer({ port: 1025 }) };
 */
export function smtpServer(options: SmtpOptions = {}): NodeProcess {
  checkArguments(rememberCaller(smtpServer), () => {
    checkOptionNames(options, { port: true, secure: true }, 'smtpServer()');
    if (options.port === MAILS_PORT)
      throw new ContractError(`smtpServer() lists its mails at port ${MAILS_PORT}: expected another port for SMTP`);
  });
  const temporary: TemporarySetup = {
    port: options.port ?? DEFAULT_SMTP_PORT,
    start: async ({ onMail }) => (await import('./smtp/server.ts')).temporarySmtp(options, onMail),
  };
  return stub(serverProcess(new URL('../dist/smtp/main.js', import.meta.url), options, temporary));
}

/**
 * A load balancer for HTTP/1.1 and WebSockets, like nginx in front of a service of Kubernetes. `target` is a group and its
 * port. The instances take turns, except those that a deploy is replacing or that refuse connections. Port 80.
 *
 * @example
 * import { nodeProcess } from 'barksim';
 * import { loadBalancer } from 'barksim/servers';
 *
 * const nodes = { front: loadBalancer('shop:3000'), shop: [2, nodeProcess('src/shop.ts')] };
 */
export function loadBalancer(target: string, options: LoadBalancerOptions = {}): NodeProcess {
  const [, group, groupPort] = /^([^:/]+):(\d+)$/.exec(target) ?? [];
  checkArguments(rememberCaller(loadBalancer), () => {
    checkOptionNames(options, { port: true }, 'loadBalancer()');
    if (group === undefined)
      throw new ContractError(
        `invalid target ${JSON.stringify(target)}: expected a group and a port, such as 'shop:3000'`,
      );
  });
  const program = new URL('../dist/load-balancer/main.js', import.meta.url);
  const settings: LoadBalancerSettings = { group: group!, groupPort: Number(groupPort), port: 80, ...options };
  return serverProcess(program, settings);
}
