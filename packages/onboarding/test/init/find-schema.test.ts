/** The order in which `init` tries to create the tables. */
import path from 'node:path';
import { expect, it } from 'vitest';
import { findSchemas, variablesOf, type Schema } from '../../src/init/find-schema.ts';
import { MONGO } from '../../src/init/server-kinds.ts';
import { readPackage } from '../../src/repository/packages.ts';
import { prismaFiles } from '../support/drafts.ts';
import { packageWith, projectWith } from '../support/project-folder.ts';

function sourceOf({ migrate, sql }: Schema): string {
  return [sql, migrate?.sql, migrate?.command].filter(Boolean).join(', then ');
}

it("tries scripts, SQL migrations, an installed tool, other SQL files, and then the compose file's", () => {
  const manifest = { scripts: { migrate: 'a' }, dependencies: { knex: '3' } };
  const service = packageWith(manifest, 'migrations/first.sql', { 'tables.sql': 'CREATE TABLE a ()' });
  expect(findSchemas(service, service, [path.join(service.directory, 'docker')]).map(sourceOf)).toEqual([
    'npm run migrate',
    'migrations',
    'knex migrate:latest',
    'tables.sql',
    'docker',
  ]);
});

it.each([
  [{ 'migrate:prod': 'a', 'migrate:mongo': 'b', 'db:sync': 'c' }, ['npm run db:sync', 'npm run migrate:prod']],
  [{ 'db:migrate': 'a', migrate: 'node dist/up.js', premigrate: 'b' }, ['npm run migrate', 'npm run db:migrate']],
  [{ migrate: 'a', build: 'b', seed: 'c' }, ['npm run migrate && npm run seed', 'npm run migrate']],
  [{ seed: 'a' }, []],
])('tries the scripts %j as %j', (scripts, sources) => {
  const service = packageWith({ scripts });
  expect(findSchemas(service, service, []).map(sourceOf)).toEqual(sources);
});

it.each([
  [{ seed: 'a' }, ['migrate-mongo up && npm run seed', 'migrate-mongo up', 'npm run seed']],
  [{ 'migrate:seed': 'a' }, ['npm run migrate:seed']],
])('tries the MongoDB scripts %j as %j', (scripts, sources) => {
  const service = packageWith({ scripts, dependencies: { 'migrate-mongo': '*' } });
  expect(findSchemas(service, service, [], MONGO).map(sourceOf)).toEqual(sources);
});

it('names the migrations of TypeORM 0.2 in a variable', () => {
  const service = packageWith({ dependencies: { typeorm: '^0.2.45' } }, 'migration/1.ts');
  expect(findSchemas(service, service, []).map(sourceOf)).toEqual([
    'TYPEORM_MIGRATIONS=migration/\\*.ts ts-node -T node_modules/typeorm/cli.js migration:run',
  ]);
});

it.each([
  [
    '5.0.0',
    'sqlite',
    'prisma',
    [
      'prisma/schema.prisma, then PRISMA_SCHEMA_ENGINE_BINARY=/bin/true prisma generate && node seed.js',
      'prisma/schema.prisma',
    ],
  ],
  [
    '4.16.0',
    'mysql',
    'db',
    [
      'prisma db push --schema db/schema.prisma && PRISMA_MIGRATION_ENGINE_BINARY=/bin/true prisma generate --schema db/schema.prisma && node seed.js',
      'prisma db push --schema db/schema.prisma',
    ],
  ],
])('tries a Prisma %s schema for %s with its seed command, and then without', (version, provider, folder, sources) => {
  const service = packageWith({ prisma: { seed: 'node seed.js' } }, prismaFiles(version, provider, folder));
  expect(findSchemas(service, service, []).map(sourceOf)).toEqual(sources);
});

it("tries a workspace member's script in its folder, and then that of the workspace", () => {
  const scripts = { migrate: 'a' };
  const root = packageWith(
    { workspaces: ['api'], scripts },
    { 'api/package.json': { scripts } },
    'api/migrations/1.js',
  );
  expect(findSchemas(readPackage(path.join(root.directory, 'api')), root, []).map(({ migrate }) => migrate)).toEqual([
    { command: 'npm run migrate', cwd: 'api', inputs: ['api/package.json', 'api/migrations'] },
    { command: 'npm run migrate', inputs: ['package.json', 'api/migrations'] },
  ]);
});

it('finds the variables that a migration reads without a default', () => {
  const base = projectWith({
    'seeds/users.ts': "add(env.NAME, env['EMAIL'], config.get<string>('ROLE'), env.AGE ?? 1);",
  });
  expect(variablesOf({ command: 'seed', inputs: ['seeds'] }, base)).toEqual(['NAME', 'EMAIL', 'ROLE']);
});
