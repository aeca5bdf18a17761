import { expect, it } from 'vitest';
import { describeLimit, findPrisma, listMissingPackages } from '../../src/prisma/find-prisma.ts';
import { readPackage } from '../../src/repository/packages.ts';
import { prismaFiles } from '../support/drafts.ts';
import { packageWith, projectWith } from '../support/project-folder.ts';

it.for([
  ['7.1.0', 'postgresql', ''],
  ['6.19.0', 'sqlite', '@prisma/adapter-libsql@6.19.0'],
  ['5.22.0', 'postgresql', '@prisma/adapter-pg@5.22.0 pg@8'],
  ['5.9.1', 'mysql', 'prisma-wasm@npm:@prisma/client@6.11.1 @prisma/adapter-mariadb@6.11.1'],
  ['4.9.0', 'postgresql', expect.stringContaining('cannot run')],
  ['6.19.0', 'mongodb', expect.stringContaining('cannot run')],
])('says what Prisma %s needs for %s', ([version, provider, expected]) => {
  const service = readPackage(
    projectWith({
      'node_modules/@prisma/client/package.json': JSON.stringify({ version }),
      'prisma/migrations/1/migration.sql': '',
      'prisma/schema.prisma': `datasource db {\n  // provider = "other"\n  provider = "${provider}"\n}`,
    }),
  );
  const prisma = findPrisma(service)!;
  expect(describeLimit(prisma) ?? [...listMissingPackages(service, prisma).values()].flat().join(' ')).toEqual(
    expected,
  );
});

it('asks for the matching schema engine for a schema without migrations', () => {
  const client = { version: '7.1.0', devDependencies: { '@prisma/engines-version': '7.1.0-6' } };
  const service = readPackage(
    projectWith({
      'node_modules/@prisma/client/package.json': JSON.stringify(client),
      'prisma/schema.prisma': 'datasource db {\n  provider = "sqlite"\n}',
      'prisma/models/user.prisma': '',
    }),
  );
  const prisma = findPrisma(service)!;
  expect(prisma.tables).toBe('prisma');
  expect(listMissingPackages(service, prisma).get(service.directory)).toEqual(['@prisma/schema-engine-wasm@7.1.0-6']);
});

it.each([
  [{}, { 'prisma-wasm': '5.11.0', '@prisma/adapter-pg': '5.11.0', pg: '8.0.0' }, []],
  [{}, { 'prisma-wasm': '5.11.0', '@prisma/adapter-pg': '6.0.0' }, ['@prisma/adapter-pg@5.11.0', 'pg@8']],
  [{ '@prisma/adapter-pg': '*' }, { pg: '8.0.0' }, ['prisma-wasm@npm:@prisma/client@5.11.0']],
])('with the dependencies %j and the installed versions %j, Prisma 5.9 lacks %j', (dependencies, versions, missing) => {
  const installed = Object.entries({ ...versions, '@prisma/schema-engine-wasm': '6.19.0' }).map(([name, version]) => ({
    [`node_modules/${name}/package.json`]: { version },
  }));
  const service = packageWith({ dependencies }, prismaFiles('5.9.1', 'postgresql'), ...installed);
  expect([...listMissingPackages(service, findPrisma(service)!).values()].flat()).toEqual(missing);
});

it('reads the variable and the seed command from a config file', () => {
  const service = packageWith({}, prismaFiles('6.19.0', 'sqlite', 'db'), {
    'db/schema.prisma': 'datasource db {\n  provider = "sqlite"\n}\ngenerator client {\n  engineType = "client"\n}',
    'other/draft.prisma': '',
    'prisma.config.ts': "// seed: 'old'\nseed: 'tsx seed.ts',\nurl: env('SHOP_URL'),",
  });
  expect(findPrisma(service)).toMatchObject({
    variable: 'SHOP_URL',
    seed: 'tsx seed.ts',
    tables: 'db/schema.prisma',
    isConfigured: true,
    hasNativeEngine: false,
  });
});
