/** Invalid options are refused before any server starts. */
import { describe, expect, it } from 'vitest';
import {
  cachedBuild,
  etcdServer,
  linuxClient,
  linuxServer,
  mongoServer,
  mysqlServer,
  natsServer,
  postgresServer,
  redisSentinel,
  redisServer,
  smtpServer,
  type PostgresOptions,
} from '../src/index.ts';

describe('postgresServer', () => {
  it.each<[object, string | RegExp]>([
    [{ databse: 'shop' }, 'did you mean database?'],
    [{ version: 14 }, '`version` in postgresServer() is 14; expected one of 15, 16, 17, 18'],
    [{ failures: { stal: 0.1 } }, 'did you mean stall?'],
    [{ failures: { delay: 10 } }, 'expected a probability from 0 to 1'],
    [
      { sql: 'create table item (name text);' },
      '`sql` in postgresServer() is "create table item (name text);"; expected paths',
    ],
    [{ sql: 'missing.sql' }, /SQL file.*missing\.sql/],
    [
      { migrate: 'prisma migrate deploy' },
      '`migrate` in postgresServer() is "prisma migrate deploy"; expected a command',
    ],
    [{ always: { paid: () => true } }, '`always.paid` in postgresServer() is a function; expected a SQL query'],
    [{ settings: { Listen_Addresses: '*' } }, `"Listen_Addresses"; expected a setting that isn't controlled`],
    [
      { settings: { 'data-directory': '/var/lib/postgresql' } },
      `"data-directory"; expected a setting that isn't controlled`,
    ],
  ])('refuses the options %j', (options, message) => {
    expect(() => postgresServer(options as PostgresOptions)).toThrow(message);
  });
});

describe('etcdServer', () => {
  it.each([
    [{ settings: { 'data-dir': '/var/lib/etcd' } }, `"data-dir"; expected a setting that isn't controlled`],
    [{ settings: ['--debug'] }, 'expected values by name'],
    [{ members: 3 }, /members/],
  ])('refuses the options %j', (options, message) => {
    expect(() => etcdServer(options as never)).toThrow(message);
  });
});

describe('linuxServer', () => {
  it.each<[object, string]>([
    [{ port: undefined }, '`port` in linuxServer() is missing; expected a port, an integer from 1 to 65535'],
    [{ command: ['memcached', '-v'] }, 'Put its arguments in `args`'],
    [{ agree: { leader: /term (\d+)/ } }, 'expected a regular expression with a group named key'],
    [{ args: '-v' }, 'expected a list of strings'],
    [
      { files: { '../outside': '' } },
      '`files` in linuxServer() has the key "../outside"; expected a relative path inside /data',
    ],
  ])('refuses the options %o', (options, message) => {
    expect(() => linuxServer({ command: 'memcached', port: 1, ...options })).toThrow(message);
  });
});

describe('replication', () => {
  it.each([
    ['expected true or false', () => redisServer({ replication: 1 as never })],
    [`"appendonly"; expected a setting that isn't controlled`, () => redisServer({ settings: { appendonly: 'no' } })],
    ['the name of a group', () => redisSentinel('redis://redis')],
    ['`replication: true` too', () => postgresServer({ settings: { synchronous_standby_names: '*' } })],
  ])('an invalid option throws an error containing "%s"', (message, create) => {
    expect(create).toThrow(message);
  });
});

const DEFINITIONS = {
  cachedBuild,
  linuxClient,
  linuxServer,
  mongoServer,
  mysqlServer,
  natsServer,
  postgresServer,
  redisServer,
  smtpServer,
};
const migrate = { command: 'migrate', inputs: ['src'] };
const program = { command: 'sh', port: 80 };

it.each<[keyof typeof DEFINITIONS, object, string]>([
  ['postgresServer', { migrate: { run: 'migrate' } }, 'did you mean command?'],
  ['postgresServer', { user: '' }, '`user` in postgresServer() is ""; expected a name'],
  ['postgresServer', { binary: 1 }, '`binary` in postgresServer() is 1; expected a path'],
  ['postgresServer', { settings: null }, '`settings` in postgresServer() is null; expected values by name'],
  ['postgresServer', { settings: { tcp_keepalives_idle: '1s' } }, 'expected a number of seconds'],
  [
    'postgresServer',
    { migrate: { ...migrate, inputs: [] } },
    '`migrate.inputs` in postgresServer() is []; expected at least one path',
  ],
  [
    'postgresServer',
    { migrate: { ...migrate, stopAfter: '' } },
    '`migrate.stopAfter` in postgresServer() is ""; expected text that the command prints once it has migrated',
  ],
  [
    'postgresServer',
    { migrate: { ...migrate, env: { PORT: 1 } } },
    '`migrate.env.PORT` in postgresServer() is 1; expected a string',
  ],
  [
    'postgresServer',
    { migrate: { ...migrate, cwd: '' } },
    '`migrate.cwd` in postgresServer() is ""; expected a directory, such as \'apps/web\'',
  ],
  ['postgresServer', { migrate: { ...migrate, cwd: 'missing' } }, 'migration directory'],
  ['postgresServer', { migrate: { ...migrate, sql: 'missing' } }, 'SQL file'],
  [
    'mongoServer',
    { migrate: { ...migrate, sql: 'src' } },
    "unknown option 'migrate.sql' in mongoServer(); expected one of command, inputs",
  ],
  ['mongoServer', { always: { paid: 1 } }, '`always.paid` in mongoServer() is 1; expected a query, as a string'],
  ['mysqlServer', { settings: { port: 1 } }, `"port"; expected a setting that isn't controlled`],
  ['natsServer', { settings: { cluster: {} } }, `"cluster"; expected a setting that isn't controlled`],
  [
    'redisServer',
    { settings: { save: [] } },
    '`settings.save` in redisServer() is []; expected a string, number or boolean',
  ],
  [
    'redisServer',
    { persistence: 'often' },
    '`persistence` in redisServer() is "often"; expected one of always, everysec, never',
  ],
  ['smtpServer', { port: 8025 }, 'use another port'],
  ['linuxClient', {}, '`command` in linuxClient() is missing; expected a program'],
  ['linuxServer', { ...program, port: 0 }, 'expected a port'],
  ['linuxServer', { ...program, port: 65_536 }, 'expected a port'],
  ['linuxServer', { ...program, env: { PORT: 1 } }, '`env.PORT` in linuxServer() is 1; expected a string'],
  ['linuxServer', { ...program, command: './missing' }, 'unknown program'],
  ['cachedBuild', {}, 'invalid cachedBuild() step'],
  ['cachedBuild', { sql: { 'a.db': 1 } }, '`sql.a.db` in cachedBuild() is 1; expected a path'],
  ['cachedBuild', { sql: { 'a.db': 'src' }, env: {} }, '`env` and `inputs` require a `command`'],
  ['cachedBuild', { command: 'make', env: { A: 1 } }, '`env.A` in cachedBuild() is 1; expected a string'],
  ['cachedBuild', { command: 'make', inputs: [] }, '`inputs` in cachedBuild() is []; expected at least one path'],
  ['cachedBuild', { command: 'make', inputs: ['missing'] }, 'build input'],
])('%s refuses %j', (name, options, message) => {
  expect(() => DEFINITIONS[name](options as never)).toThrow(message);
});

it.each<[keyof typeof DEFINITIONS, object]>([
  [
    'postgresServer',
    { version: 16, binary: 'bin', tls: true, migrate: { ...migrate, env: { A: '' }, sql: 'src', cwd: 'src' } },
  ],
  ['postgresServer', { replication: true, settings: { synchronous_standby_names: '*' } }],
  ['mongoServer', { user: 'ann', password: 'secret', replicaSet: false, migrate }],
  ['linuxServer', { ...program, port: 65_535, env: { A: '' }, files: { 'conf/a': '' } }],
  ['cachedBuild', { command: 'make', env: { A: '' }, inputs: ['src'] }],
  ['cachedBuild', { sql: { 'a.db': ['src'] } }],
])('%s accepts %j', (name, options) => {
  expect(() => DEFINITIONS[name](options as never)).not.toThrow();
});
