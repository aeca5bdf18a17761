/** Builds PostgreSQL's initial data directory by running `initdb`, then the user's migration and SQL files. */
import fs from 'node:fs';
import path from 'node:path';
import { encodeLogin, encodeMessage } from '@barksim/wire/postgres';
import { describeDatabase, type ImageRecipe } from '../images/database-image.ts';
import { MIGRATION_PORT, type MigrationStep } from '../images/migration.ts';
import { listSqlAroundCommand, extractSql, withIncludes } from '../images/sql-files.ts';
import type { Image } from '../supervised/image.ts';
import type { Installation } from '../supervised/installation.ts';
import { runSelfTest } from '../supervised/self-test.ts';
import { runTool } from '../supervised/standalone-server.ts';
import type { ServerSetup } from '../supervised/launch.ts';
import { launchOf, POSTGRES } from './launch.ts';
import { DEFAULTS, type PostgresOptions } from './options.ts';

const INITDB_OPTIONS = [
  '--pgdata=/data',
  '--username=postgres',
  '--auth=trust',
  '--encoding=UTF8',
  '--no-locale',
  '--no-sync',
  // Keep WAL segments small, because every run restores the first one.
  '--wal-segsize=1',
];
const TRUST_ALL_NODES = 'host all all all trust\nhost replication all all trust\n';
const SELF_TEST =
  encodeLogin({ user: 'postgres' }) +
  encodeMessage('Q', 'select now(), random(), gen_random_uuid(), pg_backend_pid(), pg_sleep(20)\0') +
  encodeMessage('Q', "select 'aw' || 'ake', clock_timestamp()\0");

/** Describes how to build and launch a PostgreSQL server. Paths in `options` are relative to `base`. */
export function describePostgres(options: PostgresOptions, base: string): ServerSetup {
  const sqlFiles = listSqlAroundCommand(base, options);
  const recipe: ImageRecipe = {
    product: POSTGRES,
    builder: new URL('../../dist/postgres/main.js', import.meta.url),
    port: options.port ?? DEFAULTS.port,
    variables: variablesOf(options),
    files: withIncludes(base, sqlFiles.flat()),
    data: options.schema,
    launchOf: (installation) => launchOf(installation, options),
    initialize,
    listSteps: (installation, migration) => listSteps(installation, options, { migration, sqlFiles, base }),
  };
  return describeDatabase(recipe, options, base);
}

function variablesOf({ user = 'postgres', database = 'postgres' }: PostgresOptions): Record<string, string> {
  const [userName, databaseName] = [user, database].map(encodeURIComponent);
  return {
    DATABASE_URL: `postgresql://${userName}@127.0.0.1:${MIGRATION_PORT}/${databaseName}`,
    PGHOST: '127.0.0.1',
    PGPORT: MIGRATION_PORT,
    PGUSER: user,
    PGDATABASE: database,
    // Some clients require TLS by default.
    PGSSLMODE: 'disable',
    // Some clients use TLS anyway. This is safe because they can't reach any real host.
    NODE_TLS_REJECT_UNAUTHORIZED: '0',
    PGCLIENTENCODING: 'UTF8',
  };
}

/** Returns the path of a program that is installed together with the server. */
export function toolOf({ binary }: Installation, name: string): string {
  return path.join(path.dirname(fs.realpathSync(binary)), name);
}

function initialize(installation: Installation): Image {
  const image = new Map(runTool(installation, [toolOf(installation, 'initdb'), ...INITDB_OPTIONS]));
  image.set('pg_hba.conf', Buffer.concat([image.get('pg_hba.conf') as Uint8Array, Buffer.from(TRUST_ALL_NODES)]));
  runSelfTest(launchOf(installation), image, SELF_TEST);
  return image;
}

export function quoteName(name: string): string {
  return `"${name.replaceAll('"', '""')}"`;
}

function listSteps(
  installation: Installation,
  { user = 'postgres', database = 'postgres', schema }: PostgresOptions,
  { migration, sqlFiles, base }: { migration: readonly MigrationStep[]; sqlFiles: [string[], string[]]; base: string },
): MigrationStep[] {
  const psql = [toolOf(installation, 'psql'), '--no-psqlrc', '--quiet', '--output=/dev/null', '--set=ON_ERROR_STOP=1'];
  const asAdministrator = (sql: string, within = 'postgres'): MigrationStep => ({
    name: sql,
    args: [...psql, '-U', 'postgres', '-d', within, '-c', sql],
  });
  const stepOf = (file: string): MigrationStep => {
    const input = extractSql(base, file);
    return { name: file, args: [...psql, '--file', input === undefined ? file : '-'], input };
  };
  const [before, after] = sqlFiles;
  const setup: MigrationStep[] = [];
  if (user !== 'postgres') setup.push(asAdministrator(`create user ${quoteName(user)} superuser`));
  if (database !== 'postgres')
    setup.push(asAdministrator(`create database ${quoteName(database)} owner ${quoteName(user)}`));
  if (schema !== undefined) {
    setup.push(asAdministrator(`create schema if not exists ${quoteName(schema)}`, database));
    setup.push(asAdministrator(`alter database ${quoteName(database)} set search_path = ${quoteName(schema)}`));
  }
  return [
    ...setup,
    ...before.map(stepOf),
    ...migration,
    ...after.map(stepOf),
    // Start a new WAL segment, because what `initdb` wrote depends on the machine's locales.
    asAdministrator('select pg_switch_wal()'),
  ];
}
