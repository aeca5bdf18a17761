import type { Call, CommandTable } from '../command.ts';
import { syntaxError } from '../arguments.ts';
import { matchesGlob } from '../glob.ts';
import { OK, RedisError, status, type Reply } from '../reply.ts';

/** The version whose commands and replies the server has. */
const VERSION = '7.2.0';

const SETTINGS: Readonly<Record<string, string>> = {
  databases: '16',
  maxmemory: '0',
  'maxmemory-policy': 'noeviction',
  'notify-keyspace-events': '',
};

function hello({ client }: Call, ...args: string[]): Reply {
  const [version, ...options] = args;
  if (version !== undefined && version !== '2' && version !== '3') {
    const problem = /^\d+$/.test(version)
      ? 'NOPROTO unsupported protocol version'
      : 'ERR Protocol version is not an integer or out of range';
    throw new RedisError(problem);
  }
  let name: string | undefined;
  while (options.length > 0) {
    const option = options.shift()!.toUpperCase();
    if (option === 'AUTH' && options.length >= 2) options.splice(0, 2);
    else if (option === 'SETNAME' && options.length >= 1) name = options.shift();
    else throw new RedisError(`ERR Syntax error in HELLO option '${option.toLowerCase()}'`);
  }
  if (name !== undefined) client.name = name;
  if (version !== undefined) client.protocol = version === '2' ? 2 : 3;
  return {
    kind: 'map',
    entries: [
      ['server', 'redis'],
      ['version', VERSION],
      ['proto', client.protocol],
      ['id', client.id],
      ['mode', 'standalone'],
      ['role', 'master'],
      ['modules', []],
    ],
  };
}

function clientCommand({ client, server }: Call, subcommand: string, ...args: string[]): Reply {
  switch (subcommand.toLowerCase()) {
    case 'id':
      return client.id;
    case 'getname':
      return client.name === '' ? null : client.name;
    case 'setname':
      client.name = args[0] ?? '';
      return OK;
    case 'info':
      return client.describe();
    case 'list':
      return [...server.clients].map((each) => each.describe()).join('');
    case 'setinfo':
    case 'no-evict':
    case 'no-touch':
      return OK;
    default:
      throw new RedisError(`ERR unknown subcommand '${subcommand}'. Try CLIENT HELP.`);
  }
}

function config(_call: Call, subcommand: string, ...args: string[]): Reply {
  if (subcommand.toLowerCase() !== 'get')
    throw new RedisError(`ERR unknown subcommand '${subcommand}'. Try CONFIG HELP.`);
  const isAskedFor = (name: string): boolean => args.some((glob) => matchesGlob(glob.toLowerCase(), name));
  return { kind: 'map', entries: Object.entries(SETTINGS).filter(([name]) => isAskedFor(name)) };
}

function info({ server }: Call): string {
  const lines = [
    '# Server',
    `redis_version:${VERSION}`,
    'redis_mode:standalone',
    '# Clients',
    `connected_clients:${server.clients.size}`,
    '# Memory',
    'maxmemory:0',
    'maxmemory_policy:noeviction',
    '# Persistence',
    'loading:0',
    '# Replication',
    'role:master',
    'connected_slaves:0',
    '# Cluster',
    'cluster_enabled:0',
  ];
  return `${lines.join('\r\n')}\r\n`;
}

export const CONNECTION_COMMANDS: CommandTable = {
  ping: [
    -1,
    ({ client }, ...args) => {
      if (args.length > 1) throw new RedisError("ERR wrong number of arguments for 'ping' command");
      if (client.isSubscriber) return ['pong', args[0] ?? ''];
      return args[0] ?? status('PONG');
    },
  ],
  echo: [2, (_call, text) => text],
  hello: [-1, hello],
  // Any password is right.
  auth: [-2, () => OK],
  select: [
    2,
    ({ client, server }, index) => {
      client.db = server.database(index);
      return OK;
    },
  ],
  quit: [
    -1,
    ({ client }) => {
      client.closeAfterReply();
      return OK;
    },
  ],
  reset: [
    1,
    ({ client }) => {
      client.reset();
      return status('RESET');
    },
  ],
  client: [-2, clientCommand],
  config: [-2, config],
  info: [-1, info],
  role: [1, () => ['master', 0, []]],
  time: [1, ({ now }) => [String(Math.floor(now / 1_000)), String((now % 1_000) * 1_000)]],
  // There are no replicas to wait for.
  wait: [3, () => 0],
  dbsize: [1, ({ db }) => db.keys().length],
  flushdb: [
    -1,
    ({ db }) => {
      db.clear();
      return OK;
    },
  ],
  flushall: [
    -1,
    ({ server }, mode = 'SYNC') => {
      if (!/^a?sync$/i.test(mode)) throw syntaxError();
      for (const db of server.databases) db.clear();
      return OK;
    },
  ],
};
