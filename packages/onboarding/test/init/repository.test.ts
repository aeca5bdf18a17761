/** What `barksim init` reads from the files of a repository, before any dry run. */
import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { findSchemas } from '../../src/init/find-schema.ts';
import { expectKinds, expectServer } from '../../src/init/find-servers.ts';
import { withoutPlaceholders } from '../../src/init/sample-values.ts';
import { MONGO, MYSQL, POSTGRES } from '../../src/init/server-kinds.ts';
import { findServices, findStartCommands } from '../../src/init/start-command.ts';
import { readSettings } from '../../src/repository/settings.ts';
import { packageWith, projectWith } from '../support/project-folder.ts';

describe('the settings', () => {
  it.each(['.env.example', '.env.local.sample', 'env-example', 'example.env', '.example.env', 'configs/.env.example'])(
    'come from %s',
    (file) => {
      const folder = projectWith({ [file]: 'A=1 # one\nB="${A}:${HOME:-2}"' });
      expect(readSettings(folder).env).toEqual({ A: '1', B: '1:2' });
    },
  );

  it('come from a compose file, which ranks below the template', () => {
    const api = { build: '.', environment: ['A=compose', 'B=${A:?needed}', 'C=3'] };
    const folder = projectWith({ '.env.example': 'A=1\nC=', 'compose.yaml': { services: { api } } });
    expect(readSettings(folder).env).toEqual({ A: '1', B: '1', C: '3' });
  });

  it('never come from the files of one developer', () => {
    const api = { build: '.', env_file: ['.env', '.env.development'] };
    const folder = projectWith({
      '.env': 'A=secret',
      '.env.development': 'B=secret',
      'compose.yaml': { services: { api } },
    });
    if (process.platform !== 'win32') fs.symlinkSync('.env', path.join(folder, '.env.example'));
    expect(readSettings(folder).env).toEqual({});
  });

  it.each([
    [{ DATABASE_URL: 'postgresql://shop:x@pg:6543/orders?schema=public' }, 'pg', 6543, 'shop', 'orders'],
    [{ DB_HOST: 'pg', DB_USERNAME: 'shop', DB_NAME: 'orders', REDIS_PORT: '1' }, 'pg', 5432, 'shop', 'orders'],
    [{ DATABASE_URL: 'postgres://<user>:<password>@<host>/<name>' }, 'localhost', 5432, 'postgres', 'postgres'],
    [{ DATABASE_URL: 'postgres://USER:PASSWORD@HOST:PORT/NAME' }, 'localhost', 5432, 'postgres', 'postgres'],
  ])('%j say where the database is', (env, host, port, user, database) => {
    expect(expectServer(POSTGRES, withoutPlaceholders(env))).toMatchObject({ host, port, user, database });
  });

  it.each([
    [
      { DB_HOST: 'sql', DB_USER: 'shop', MONGO_DB_NAME: 'logs' },
      MYSQL,
      { host: 'sql', port: 3306, user: 'shop', database: undefined },
    ],
    [{ RESET_DATABASE: '0', MYSQL_DATABASE: 'shop' }, MYSQL, { database: 'shop' }],
    [{ DATABASE_URL: '<url>' }, MYSQL, { host: 'localhost', user: 'root', database: 'test' }],
    [
      { STORE: 'mongodb://ann:a%40b@docs/shop?replicaSet=main' },
      MONGO,
      { user: 'ann', password: 'a@b', replicaSet: 'main' },
    ],
    [{ STORE: 'mongodb+srv://cluster0.example.net/shop' }, MONGO, { host: 'localhost', port: 27_017 }],
  ])('%j say where MySQL or MongoDB is', (env, kind, server) => {
    expect(expectServer(kind, withoutPlaceholders(env, kind), kind)).toMatchObject(server);
  });

  it.each([
    [{}, [POSTGRES]],
    [{ DB_CLIENT: 'mysql2' }, [MYSQL]],
    [{ DB_PORT: '5432', LOGS: 'mongodb://logs' }, [POSTGRES, MONGO]],
  ])('%j choose among the clients of several databases', (env, kinds) => {
    expect(expectKinds(packageWith({ dependencies: { pg: '*', mysql2: '*', mongoose: '*' } }), env)).toEqual(kinds);
  });
});

it.each([
  ['tsc && PORT=80 node dist/api.js --quiet', { file: 'src/api.ts', env: { PORT: '80' }, args: ['--quiet'] }],
  [
    'node --import tsx -r ./trace.js --env-file=.env src/api.ts',
    { file: 'src/api.ts', nodeOptions: ['-r', './trace.js'] },
  ],
  ['dotenv -e .env -- cross-env A="1 2" tsx watch src/api.ts', { file: 'src/api.ts', env: { A: '1 2' }, args: [] }],
  [
    'nodemon --watch src --exec "ts-node -r tsconfig-paths/register" src/api.ts',
    { file: 'src/api.ts', nodeOptions: [] },
  ],
  ['node trace.js && pnpm run api', { file: 'src/api.ts' }],
  ['run-s lint api', { file: 'src/api.ts' }],
  ['sh -c "node bin/www"', { file: 'bin/www' }],
  ['node ./bin/www', { file: 'bin/www' }],
  ['nest start --watch', { file: 'src/main.ts' }],
])('finds the program of the script %s', (start, command) => {
  const scripts = { start, api: 'env-cmd node dist/src/api' };
  const service = packageWith({ scripts }, 'src/api.ts', 'src/main.ts', 'trace.js', 'bin/www');
  expect(findStartCommands(service)[0]).toMatchObject(command);
});

it.each([
  [{ 'migration:revert': 'a', 'migration:run': 'b', seed: 'c' }, 'npm run migration:run && npm run seed'],
  [{ orm: 'env-cmd ts-node cli.js', 'db:migrate': 'npm run orm -- up' }, 'npm run db:migrate'],
  [{ migrateDown: 'a', migrateToLatest: 'node dist/up.js', build: 'tsc' }, 'npm run build && npm run migrateToLatest'],
  [{ migrate: 'node --env-file=.env up.js || rm -rf backups' }, 'npm run migrate'],
  [{ migrate$HOME: 'a' }, 'npm run migrate\\$HOME'],
  [{ 'migration:generate': 'a' }, 'prisma/migrations'],
])('finds the schema among the scripts %j', (scripts, source) => {
  const service = packageWith({ scripts }, 'prisma/migrations/1/migration.sql');
  const [schema] = findSchemas(service, service, []);
  expect(schema?.migrate?.command ?? schema?.sql?.[0]).toBe(source);
});

it.each([
  [{ knex: '3' }, ['seeds/roles.js'], 'knex migrate:latest && knex seed:run'],
  [{ typeorm: '0.3' }, ['migrations/1.js', 'data-source.js'], 'migration:run -d data-source.js'],
  [{}, ['flyway/sql/V1__start.sql'], 'flyway/sql'],
])('finds the schema without a script, from %j and %j', (dependencies, files, source) => {
  const service = packageWith({ dependencies }, ...files);
  const [schema] = findSchemas(service, service, []);
  expect(schema?.migrate?.command ?? schema?.sql?.[0]).toContain(source);
});

it.each([
  ['drizzle/1.sql', 'npm run db:migrate'],
  ['schema.ts', 'npm run db:push'],
])('chooses a script of Drizzle beside %s', (file, command) => {
  const scripts = { 'db:migrate': 'a', 'db:push': 'b' };
  const service = packageWith({ scripts, dependencies: { 'drizzle-kit': '*' } }, file);
  expect(findSchemas(service, service, [])[0]!.migrate!.command).toBe(command);
});

it('lists the hooks of a script, and the scripts that it calls', () => {
  const scripts = { premigrate: 'a', migrate: 'yarn orm up', orm: 'run-s db:*', 'db:a': 'b', postorm: 'c', lint: 'd' };
  const service = packageWith({ scripts });
  const [command] = findSchemas(service, service, [])[0]!.commands!;
  expect(command!.scripts.map(([name]) => name)).toEqual(['premigrate', 'migrate', 'orm', 'postorm', 'db:a']);
});

it('gives MongoDB its own seeds, even without a migration, and no SQL files', () => {
  const service = packageWith({ scripts: { seed: 'a', 'seed:mongo': 'b' } }, 'migrations/1.sql');
  expect(findSchemas(service, service, [], MONGO)).toMatchObject([{ migrate: { command: 'npm run seed:mongo' } }]);
});

it('orders the changes of Sqitch by its plan, and takes no file without a table for a schema', () => {
  const service = packageWith({}, 'db/deploy/appschema.sql', 'db/deploy/accounts.sql', {
    'db/sqitch.plan': '%project=shop\n\nappschema 2026\n@v1 2026\naccounts [appschema] 2026\n',
  });
  expect(findSchemas(service, service, [])).toEqual([{ sql: ['db/deploy/appschema.sql', 'db/deploy/accounts.sql'] }]);
});

it('does not take a build for another service', () => {
  const manifest = { scripts: { start: 'node server.js' } };
  const project = packageWith(manifest, 'server.ts', 'build/server.js', { 'build/package.json': manifest });
  expect(findServices(project)).toHaveLength(1);
});

it.each([
  ["SELECT pg_catalog.set_config('search_path', '', false);", false],
  ['create table orders ();', true],
])('takes a schema beside the migrations for their input, unless it is a dump: %s', (text, isInput) => {
  const service = packageWith({ scripts: { migrate: 'dbmate up' } }, 'db/migrations/1.sql', { 'db/schema.sql': text });
  expect(findSchemas(service, service, [])[0]!.migrate!.inputs.includes('db/schema.sql')).toBe(isInput);
});
