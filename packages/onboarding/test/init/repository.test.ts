/** Tests what `barksim init` infers from a repository's files before any dry run. */
import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { expectKinds, expectServer } from '../../src/init/find-servers.ts';
import { withoutPlaceholders } from '../../src/init/sample-values.ts';
import { MONGO, MYSQL, POSTGRES } from '../../src/init/server-kinds.ts';
import { findServices, findStartCommand } from '../../src/init/start-command.ts';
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

  it("never come from a developer's local files", () => {
    const folder = projectWith({
      '.env': 'A=secret',
      '.env.development': 'B=secret',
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
  ])('%j choose between several database drivers', (env, kinds) => {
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
])('finds the entry file in the script %s', (start, command) => {
  const scripts = { start, api: 'env-cmd node dist/src/api' };
  const service = packageWith({ scripts }, 'src/api.ts', 'src/main.ts', 'trace.js', 'bin/www');
  expect(findStartCommand(service)).toMatchObject(command);
});

it('does not mistake build output for another service', () => {
  const manifest = { scripts: { start: 'node server.js' } };
  const project = packageWith(manifest, 'server.ts', 'build/server.js', { 'build/package.json': manifest });
  expect(findServices(project)).toHaveLength(1);
});
