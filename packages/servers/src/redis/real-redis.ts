/** The real Redis, by the same mechanism as PostgreSQL. */
import path from 'node:path';
import { digestOf, type Tables } from '@barksim/services/internal';
import { ContractError, MILLISECOND } from '@barksim/sim-core';
import type { NodeProcess } from '@barksim/services';
import { looksLikeSql, ValueSplitter, type RedisValue } from '@barksim/wire';
import { isRecord } from '../images/database-options.ts';
import { looksLikeShell } from '../mongo/shell-query.ts';
import { cached } from '../supervised/cache.ts';
import { refuseFixedSettings } from '../supervised/fixed-settings.ts';
import { nameOfImage, packImage, type Image } from '../supervised/image.ts';
import {
  checkInstallationOptions,
  findInstallation,
  type InstallationOptions,
  type Product,
} from '../supervised/installation.ts';
import { realServer } from '../supervised/real-server.ts';
import type { Protocol } from '../supervised/protocol.ts';
import { runSelfTest } from '../supervised/self-test.ts';
import type { ServerLink } from '../supervised/server-link.ts';
import { addNodeLaunch, type ServerSetup } from '../supervised/launch.ts';
import { startServerProcess, type TemporarySetup } from '../temporary/temporary-server.ts';
import { followRole, withReplicas } from './replication.ts';
import type { RedisSettings } from './server.ts';
import { tablesOfKeys } from './tables.ts';

export const REDIS: Product = {
  name: 'Redis',
  programs: ['redis-server'],
  variable: 'BARKSIM_REDIS',
  packages: { apt: 'redis-server', dnf: 'redis', conda: 'redis-server' },
  versions: [7, 8],
  foldersOf: () => [],
  // Some distributions install Valkey as `redis-server`.
  readVersion: (output) => /\w+ server v=\d[\w.]*/.exec(output)?.[0].replace('server v=', ''),
};

/** The options that the model lacks. */
export interface RealRedisOptions {
  /** Makes the first node of the group a primary, and the others its replicas. Needs `real`. Default: false. */
  readonly replication?: boolean;
  /** Settings of `redis.conf`, such as `{ 'min-replicas-to-write': 1 }`. Needs `real`. */
  readonly settings?: Readonly<Record<string, string | number | boolean>>;
}

const FIXED_SETTINGS = ['port', 'bind', 'dir', 'daemonize', 'requirepass', 'appendonly', 'appendfsync', 'replicaof'];
/** On arm64, Redis looks for a bug of old kernels in `/proc/self/smaps`, and exits if it cannot. */
const WITHOUT_KERNEL_TEST = ['--ignore-warnings', 'ARM64-COW-BUG'];
const SOCKET = '../redis';
/** A temporary server is alone. */
const WITHOUT_REPLICAS = ['--min-replicas-to-write', '0'];
const EMPTY: Image = new Map();
/** The default of `tcp-keepalive`. */
const KEEP_ALIVE_MILLIS = 300_000;
const SELF_TEST =
  'TIME\r\nSADD set a b c d e f g h\r\nSPOP set 4\r\nSET key 1 EX 25\r\nBLPOP none 20\r\nPTTL key\r\nECHO awake\r\n';

/** The start of a login. The user `default` accepts any password, but only if it is named. */
const AUTH = /(?<=^|\r\n)\*(?:2\r\n\$4\r\nauth|3\r\n\$4\r\nauth\r\n\$\d+\r\n.*)\r\n/gi;
const HELLO_USER = /(?<=(?:^|\r\n)\*[57]\r\n\$5\r\nhello\r\n\$1\r\n\d\r\n\$4\r\nauth\r\n)\$\d+\r\n.*\r\n/gi;
const DEFAULT_USER = '$7\r\ndefault\r\n';

/** Returns the database, the name, the type and the words of each key that does not expire. */
const READ_KEYS = `
  local reads = { string = { 'MGET' }, list = { 'LRANGE', 0, -1 }, set = { 'SMEMBERS' }, hash = { 'HGETALL' },
    zset = { 'ZRANGE', 0, -1, 'WITHSCORES' }, stream = { 'XRANGE', '-', '+' } }
  local found = {}
  for database = 0, 15 do
    redis.call('SELECT', database)
    for _, key in ipairs(redis.call('KEYS', '*')) do
      local kind = redis.call('TYPE', key).ok
      if redis.call('PTTL', key) == -1 then
        table.insert(found, { database, key, kind, redis.call(reads[kind][1], key, unpack(reads[kind], 2)) })
      end
    end
  end
  return found`.replaceAll('\n', ' ');
const NO_REPLY = 'no reply: the server is busy, or the command would wait';

/** Throws ContractError if the real server cannot have these settings. `base` is the directory of relative paths. */
export function realRedis(
  { persistence, replication = false, settings = {}, ...listening }: RedisSettings & RealRedisOptions,
  choice: InstallationOptions,
  base: string,
): NodeProcess {
  checkInstallationOptions(REDIS, choice);
  checkSettings(settings);
  const { port } = listening;
  const durability = persistence === 'never' ? { appendonly: 'no' } : { appendonly: 'yes', appendfsync: persistence };
  const all = { save: '', ...settings, ...durability };
  const args = Object.entries(all).flatMap(([name, value]) => [`--${name}`, spell(value)]);
  const setup = describeRedis(choice, base, port, args);
  const server = realServer({
    listening: { ...listening, keepAliveMillis: KEEP_ALIVE_MILLIS },
    describe: () => (replication ? withReplicas(setup, port) : setup),
    createProtocol: (link, host) =>
      replication ? followRole(createProtocol(link), link, host, port) : createProtocol(link),
    isQuery: isCommand,
    isDatabase: true,
  });
  const temporary: TemporarySetup = {
    port: listening.port,
    start() {
      const prepared = addNodeLaunch(setup.prepare(), {
        args: ['--port', '0', '--unixsocket', SOCKET, ...WITHOUT_REPLICAS],
      });
      return startServerProcess(prepared, { socket: SOCKET, adaptInput: withDefaultUser });
    },
  };
  return Object.assign(server, { temporary });
}

function spell(value: unknown): string {
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  return String(value);
}

function checkSettings(settings: unknown): void {
  if (
    !isRecord(settings) ||
    !Object.values(settings).every((value) => ['string', 'number', 'boolean'].includes(typeof value))
  )
    throw new ContractError(
      "invalid `settings`: expected strings, numbers or booleans by name, such as { maxmemory: '10mb' }",
    );
  refuseFixedSettings(settings, FIXED_SETTINGS);
}

/** `base` is the directory of a relative `binary`. */
export function describeRedis(
  choice: InstallationOptions,
  base: string,
  port: number,
  args: readonly string[],
): ServerSetup {
  const { version, binary } = choice;
  return {
    digest: digestOf('redis', port, args, version, binary),
    prepare() {
      const installation = findInstallation(REDIS, {
        ...choice,
        ...(binary && { binary: path.resolve(base, binary) }),
      });
      const basic = ['--port', String(port), '--bind', '0.0.0.0', '--protected-mode', 'no', ...WITHOUT_KERNEL_TEST];
      // The file says that this program has passed the test.
      cached(nameOfImage('redis', installation), () => {
        runSelfTest({ installation, args: basic, port }, EMPTY, SELF_TEST);
        return packImage(EMPTY);
      });
      return { launch: { installation, args: [...basic, ...args], port }, image: EMPTY };
    },
  };
}

function createProtocol(link: ServerLink): Protocol {
  return {
    // Redis does nothing else during a sync.
    maxSyncMicros: MILLISECOND,
    refusal: '-ERR max number of clients reached\r\n',
    waitsForClient: true,
    openSession: () => ({ adaptInput: withDefaultUser }),
    query,
    readTables: () => readTables(link),
  };
}

/** Makes every login succeed. */
function withDefaultUser(bytes: string): string {
  return bytes.replace(AUTH, () => `*3\r\n$4\r\nAUTH\r\n${DEFAULT_USER}`).replace(HELLO_USER, () => DEFAULT_USER);
}

function readTables(link: ServerLink): Tables | string {
  const [reply] = ask(link, `EVAL "${READ_KEYS}" 0\r\nQUIT`);
  if (reply?.items === undefined) return reply?.text ?? NO_REPLY;
  const keys = reply.items.map(({ items }) => {
    const [database, key, type, value] = items as [RedisValue, RedisValue, RedisValue, RedisValue];
    // An entry of a stream has its id, and then its fields.
    const words = value.items!.flatMap((item) => item.items?.[1]!.items ?? item).map(({ text }) => text!);
    return { database: Number(database.text), key: key.text!, type: type.text!, words };
  });
  return tablesOfKeys(keys);
}

export function query(link: ServerLink, text: string): string[] {
  const replies = ask(link, text);
  return replies.length === 0 ? [NO_REPLY] : replies.flatMap(formatValue);
}

function ask(link: ServerLink, text: string): RedisValue[] {
  let reply = '';
  const connection = link.connect({ onData: (bytes) => void (reply += bytes), onClose() {} });
  link.send(connection, Buffer.from(`${text}\r\n`).toString('latin1'));
  return new ValueSplitter().add(reply);
}

/** Returns a line for a value, or for each item of a list. */
function formatValue({ type, text, items }: RedisValue): string[] {
  if (items !== undefined) return items.length === 0 ? ['(empty)'] : items.flatMap(formatValue);
  if (text === undefined) return ['(nil)'];
  return [type === '$' ? JSON.stringify(Buffer.from(text, 'latin1').toString()) : text];
}

/** A command may be any word, so only the languages of other databases are ruled out. */
export function isCommand(text: string): boolean {
  return !looksLikeSql(text) && !looksLikeShell(text);
}
