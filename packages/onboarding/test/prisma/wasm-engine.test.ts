/** Tests `barksim/prisma` in a child process, since it patches globals. Fake engines and adapters echo their input. */
import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { projectWith } from '../support/project-folder.ts';

const URLS = {
  defaults: ['postgresql', 'postgres://db/shop'],
  tuned: ['postgresql', 'postgres://db/shop?schema=sales&connection_limit=2&pool_timeout=3&socket_timeout=4'],
  mysql: ['mysql', 'mysql://ann:a%40b@db/shop?socket_timeout=4'],
  sqlite: ['sqlite', 'file:./dev.db?connection_limit=1'],
  unset: ['sqlite', ''],
  mongodb: ['mongodb', 'mongodb://db'],
};
const EMPTY_WASM = '\0asm\x01\0\0\0';
const ENGINE = `exports.__wbg_set_wasm = () => {};
  exports.QueryEngine = function (options, log, { settings, client }) {
    return { query: (...args) => ({ args, settings, listeners: client.listenerCount('connect') }) };
  };`;
const ADAPTER = `exports.PrismaPg = exports.PrismaMariaDb = exports.PrismaLibSQL = class {
    client = new (require('node:events'))();
    constructor(settings) { this.settings = settings; }
    connect() { return this; }
  };`;
const CLIENT = `const library = {};
  process.dlopen(library, process.env.PRISMA_QUERY_ENGINE_LIBRARY);
  const results = {};
  for (const [name, [provider, url]] of Object.entries(${JSON.stringify(URLS)})) {
    process.env.STORE = url;
    const datamodel = 'datasource db {\\n provider = "' + provider + '"\\n url = env("STORE")\\n}';
    const engine = new library.exports.QueryEngine({ datamodel, datasourceOverrides: {}, configDir: '/prisma' });
    results[name] = await engine.query('body', 'trace', 'transaction').catch((error) => error.message);
  }
  console.log(JSON.stringify(results));`;

let results: Record<keyof typeof URLS, any>;

beforeAll(() => {
  const engines = ['postgresql', 'mysql', 'sqlite'].flatMap((dialect) => {
    const stem = `node_modules/@prisma/client/runtime/query_engine_bg.${dialect}`;
    return [
      [`${stem}.js`, ENGINE],
      [`${stem}.wasm`, EMPTY_WASM],
    ];
  });
  const adapters = ['pg', 'mariadb', 'libsql'].map((name) => [
    `node_modules/@prisma/adapter-${name}/index.js`,
    ADAPTER,
  ]);
  const cwd = projectWith({
    ...Object.fromEntries([...engines, ...adapters]),
    'node_modules/@prisma/client/package.json': {},
    'node_modules/@prisma/driver-adapter-utils/index.js': 'exports.bindAdapter = (adapter) => adapter;',
    'client.mjs': CLIENT,
  });
  const args = ['--require', path.resolve('dist/prisma/wasm-engine.js'), 'client.mjs'];
  results = JSON.parse(execFileSync(process.execPath, args, { cwd, encoding: 'utf8' }));
});

it('adds the request id that older clients leave out', () => {
  expect(results.defaults.args).toEqual(['body', 'trace', 'transaction', '1']);
});

it("gives pg the native engine's pool settings, or those of the URL", () => {
  expect(results.defaults.settings).toEqual({
    connectionString: 'postgres://db/shop',
    max: 5,
    connectionTimeoutMillis: 10_000,
    query_timeout: 0,
    allowExitOnIdle: true,
  });
  expect(results.tuned.settings).toMatchObject({
    max: 2,
    connectionTimeoutMillis: 3_000,
    query_timeout: 4_000,
    options: '-c search_path="sales"',
  });
});

it('watches new connections for timeouts only if the URL has one', () => {
  expect(results.tuned.listeners).toBe(results.defaults.listeners + 1);
});

it('gives MariaDB the decoded parts of the URL', () => {
  expect(results.mysql.settings).toEqual({
    host: 'db',
    port: 3306,
    user: 'ann',
    password: 'a@b',
    database: 'shop',
    allowPublicKeyRetrieval: true,
    connectionLimit: 5,
    socketTimeout: 4_000,
    acquireTimeout: 10_000,
  });
});

it('opens a SQLite file relative to the schema', () => {
  expect(results.sqlite.settings).toEqual({ url: `file:${path.resolve('/prisma/dev.db')}` });
});

it('reports a missing variable or an unsupported database', () => {
  expect(results.unset).toBe('Environment variable not found: STORE');
  expect(results.mongodb).toBe('barksim/prisma: expected PostgreSQL, MySQL or SQLite, not mongodb');
});
