/** The real Redis, by the same mechanism as PostgreSQL. */
import path from 'node:path';
import { digestOf, type Tables } from '@barksim/services/internal';
import { ContractError, MILLISECOND } from '@barksim/sim-core';
import type { NodeProcess } from '@barksim/services';
import { looksLikeSql, ValueSplitter, type RedisValue } from '@barksim/wire';
import { cached } from '../real/cache.ts';
import { nameOfImage, packImage, type Image } from '../real/image.ts';
import {
  checkInstallationOptions,
  findInstallation,
  type InstallationOptions,
  type Product,
} from '../real/installation.ts';
import { realServer } from '../real/real-server.ts';
import type { Protocol } from '../real/relay.ts';
import { runSelfTest } from '../real/self-test.ts';
import type { ServerLink } from '../real/server-link.ts';
import type { ServerSetup } from '../real/server-tape.ts';
import { startServerProcess, type TemporarySetup } from '../temporary/temporary-server.ts';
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

const SOCKET = '../redis';
const EMPTY: Image = new Map();
/** The default of `tcp-keepalive`. */
const KEEP_ALIVE_MILLIS = 300_000;
const SELF_TEST =
  'TIME\r\nSADD set a b c d e f g h\r\nSPOP set 4\r\nSET key 1 EX 25\r\nBLPOP none 20\r\nPTTL key\r\nECHO awake\r\n';

/** At these commands, Redis 8 waits for another thread. A client cannot tell ASYNC from SYNC. */
const SYNC_FLUSH = /(?<=(?:^|\r\n)\*2\r\n\$[78]\r\nflush(?:all|db)\r\n)\$4\r\nsync\r\n/gi;

/** The start of a login. The user `default` accepts any password, but only if it is named. */
const AUTH = /(?<=^|\r\n)\*(?:2\r\n\$4\r\nauth|3\r\n\$4\r\nauth\r\n\$\d+\r\n.*)\r\n/gi;
const HELLO_USER = /(?<=(?:^|\r\n)\*[57]\r\n\$5\r\nhello\r\n\$1\r\n\d\r\n\$4\r\nauth\r\n)\$\d+\r\n.*\r\n/gi;
const DEFAULT_USER = '$7\r\ndefault\r\n';

/** The reply to INFO, up to its first section. */
const INFO_START = /([$=])(\d+)\r\n(txt:|)(?=# [A-Z]\w+\r\n\w+:)/;
/** The other fields tell about the real machine, such as its memory. */
const DETERMINISTIC_FIELD =
  /^(?:redis_(?:version|mode)|server_\w+|uptime_\w+|(?:connected|blocked)_\w+|role|loading|maxmemory(?:_policy)?|aof_enabled|cluster_enabled|db\d+)$/;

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
  { persistence, ...listening }: RedisSettings,
  choice: InstallationOptions,
  base: string,
): NodeProcess {
  checkInstallationOptions(REDIS, choice);
  if (persistence === 'everysec')
    throw new ContractError("the real Redis cannot lose unsynced writes: expected persistence 'always' or 'never'");
  const { version, binary } = choice;
  const setup: ServerSetup = {
    digest: digestOf('redis', persistence, version, binary),
    clean: cleanInfo,
    prepare() {
      const installation = findInstallation(REDIS, {
        ...choice,
        ...(binary && { binary: path.resolve(base, binary) }),
      });
      const settings = {
        port: '0',
        unixsocket: SOCKET,
        save: '',
        appendonly: persistence === 'always' ? 'yes' : 'no',
        appendfsync: 'always',
        // A rewrite would work in other threads.
        'auto-aof-rewrite-percentage': '0',
        // Redis 8 would otherwise reply to FLUSHALL only when another thread has freed the keys.
        'lazyfree-lazy-user-flush': 'yes',
      };
      const args = Object.entries(settings).flatMap(([name, value]) => [`--${name}`, value]);
      const launch = { installation, args, socket: SOCKET };
      // The file says that this program has passed the test.
      cached(nameOfImage('redis', installation), () => {
        runSelfTest(launch, EMPTY, SELF_TEST);
        return packImage(EMPTY);
      });
      return { launch, image: EMPTY };
    },
  };
  const server = realServer(isCommand, { ...listening, keepAliveMillis: KEEP_ALIVE_MILLIS }, () => setup, {
    create: createProtocol,
  });
  const temporary: TemporarySetup = {
    port: listening.port,
    start: () => startServerProcess(setup.prepare(), { adaptInput: withDefaultUser }),
  };
  return Object.assign(server, { temporary });
}

function createProtocol(link: ServerLink): Protocol {
  return {
    // Redis does nothing else during a sync.
    maxSyncMicros: MILLISECOND,
    refusal: '-ERR max number of clients reached\r\n',
    adaptInput: (bytes) => withDefaultUser(bytes).replace(SYNC_FLUSH, () => '$5\r\nASYNC\r\n'),
    terminateSession: (connection) => link.close(connection),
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

function query(link: ServerLink, text: string): string[] {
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

/** Sets the fields of INFO to 0 that differ between runs. */
function cleanInfo(bytes: string): string {
  const found = bytes.includes('\r\n# ') || bytes.includes('txt:# ') ? INFO_START.exec(bytes) : null;
  if (found === null) return bytes;
  const [head, type, length, format] = found as unknown as [string, string, string, string];
  const start = found.index + head.length;
  const end = start + Number(length) - format.length;
  const clean = (line: string, name: string): string => (DETERMINISTIC_FIELD.test(name) ? line : `${name}:0`);
  const original = bytes.slice(start, end);
  // A value of the user may look similar.
  const isInfo =
    /^# (?:Server|Clients|Memory|Persistence|Threads|Stats|Replication|CPU|Commandstats|Latencystats)\r/.test(original);
  const body = format + (isInfo ? original.replace(/^([\w.|-]+):[^\r]*/gm, clean) : original);
  return `${bytes.slice(0, found.index)}${type}${body.length}\r\n${body}${cleanInfo(bytes.slice(end))}`;
}

/** A command may be any word, so only SQL is ruled out. */
function isCommand(text: string): boolean {
  return !looksLikeSql(text);
}
