/** Tests each database's arguments and setup steps without running a server. */
import path from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import * as images from '../../src/images/database-image.ts';
import * as mongo from '../../src/mongo/launch.ts';
import { describeMongo } from '../../src/mongo/setup.ts';
import * as mysql from '../../src/mysql/launch.ts';
import { describeMysql } from '../../src/mysql/setup.ts';
import * as postgres from '../../src/postgres/launch.ts';
import { describePostgres } from '../../src/postgres/setup.ts';
import { INSTALLATION } from '../scripted/scripted-server.ts';
import { writeFiles } from '../write-files.ts';

const base = writeFiles({ 'bin/server': '', 'bin/mariadb': '', 'a.sql': 'up\n-- migrate:down', 'b.sql': 'rows' });
const version = (major: number) => ({ ...INSTALLATION, major, binary: path.join(base, 'bin/server') });
const FILES = { migrate: { command: 'seed', inputs: ['a.sql'], sql: 'a.sql' }, sql: 'b.sql' };
const MIGRATION = [{ name: 'seed', args: ['seed'] }];

function imageRecipeOf(describeServer: () => unknown): images.ImageRecipe {
  const spy = vi.spyOn(images, 'describeDatabase');
  onTestFinished(() => spy.mockRestore());
  describeServer();
  return spy.mock.lastCall![0];
}

it.each([
  ['--io_method=sync', 18, 17, postgres.launchOf],
  ['--ssl=0', 10, 9, mysql.launchOf],
  ['--innodb_redo_log_capacity=8M', 9, 10, mysql.launchOf],
  ['--setParameter=tcmallocEnableBackgroundThread=false', 8, 7, mongo.launchOf],
])('passes %s to version %i, but not to %i', (argument, major, other, launchOf) => {
  expect([major, other].map((each) => launchOf(version(each), {}).args.includes(argument))).toEqual([true, false]);
});

describe('PostgreSQL', () => {
  it('creates the user, the database and the schema, and runs the files around the command', () => {
    const recipe = imageRecipeOf(() =>
      describePostgres({ ...FILES, user: 'a"n', database: 'shop', schema: 'app' }, base),
    );
    expect(recipe.variables['DATABASE_URL']).toBe('postgresql://a%22n@127.0.0.1:1/shop');
    expect(recipe.listSteps(version(16), MIGRATION).map(({ args, input }) => input ?? args.at(-1))).toEqual([
      'create user "a""n" superuser',
      'create database "shop" owner "a""n"',
      'create schema if not exists "app"',
      'alter database "shop" set search_path = "app"',
      'up\n',
      'seed',
      'b.sql',
      'select pg_switch_wal()',
    ]);
  });

  it('uses a different image when an option changes the data, but not when a check changes', () => {
    const options = [
      {},
      { user: 'a' },
      { schema: 'a' },
      FILES,
      { ...FILES, migrate: { ...FILES.migrate, command: 'other' } },
    ];
    expect(new Set(options.map((each) => describePostgres(each, base).digest)).size).toBe(options.length);
    expect(describePostgres({ always: { a: 'select 1' } }, base).digest).toBe(describePostgres({}, base).digest);
  });

  it.each([
    [{}, 10_000],
    [{ tcp_keepalives_idle: 3 }, 3_000],
    [{ tcp_keepalives_idle: 0 }, 7_200_000],
  ])('with %j, probes an idle client after %i ms', (settings, millis) => {
    expect(postgres.keepAliveMillisOf(settings)).toBe(millis);
  });
});

describe('MySQL', () => {
  it("runs the files around the command, with the server's own client", () => {
    const recipe = imageRecipeOf(() => describeMysql({ ...FILES, user: 'ann' }, base));
    expect(recipe.listSteps(version(10), MIGRATION).map(({ name, input }) => String(input ?? name))).toEqual([
      expect.stringMatching(/exists 'root'.*exists 'ann'.*create database if not exists `test`/s),
      'up\n',
      'seed',
      'rows',
    ]);
    expect(() => recipe.listSteps(version(8), [])).toThrow(/is installed without .*mysql\. Install it/);
  });

  it('is named after its version', () => {
    expect([undefined, 9, 10].map((major) => mysql.productOf(major).name)).toEqual([
      'MySQL or MariaDB',
      'MySQL',
      'MariaDB',
    ]);
  });
});

describe('MongoDB', () => {
  const withDocuments = (json: string) => () => describeMongo({ documents: 'a.json' }, writeFiles({ 'a.json': json }));

  it('is a replica set by default', () => {
    expect(mongo.launchOf(version(8), {}).args).toContain('--replSet=rs0');
    expect(mongo.launchOf(version(8), { replicaSet: false }).args.join()).not.toContain('replSet');
  });

  it('reads collections from a file, ignoring its comment', () => {
    expect(imageRecipeOf(withDocuments('{ "$comment": "", "jobs": [{ "a": 1 }] }')).data).toMatchObject({
      collections: [['jobs', [{ a: 1 }]]],
    });
  });

  it.each([
    ['[]', 'it is not an object'],
    ['{ "jobs": [1] }', 'jobs is not a list of documents'],
  ])('refuses the documents %s', (json, problem) => {
    expect(withDocuments(json)).toThrow(`cannot read a.json: ${problem}`);
  });
});
