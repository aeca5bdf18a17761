/** Builds the image of a PostgreSQL server: `initdb`, then the user's migration and SQL files. */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import v8 from 'node:v8';
import { digestOf } from '@barksim/services/internal';
import { ScenarioError } from '@barksim/sim-core';
import { encodeLogin, encodeMessage } from '@barksim/wire/postgres';
import { cached } from '../real/cache.ts';
import { captureImage, nameOfImage, packImage, unpackImage, type Image } from '../real/image.ts';
import { findInstallation, type Installation } from '../real/installation.ts';
import { copyLibrary } from '../real/library.ts';
import { runSelfTest } from '../real/self-test.ts';
import { SERVER_ENVIRONMENT, SERVER_USER, withServerDirectory } from '../real/server-directory.ts';
import { ServerError } from '../real/server-error.ts';
import type { ServerSetup } from '../real/server-tape.ts';
import { launchOf, POSTGRES } from './launch.ts';
import type { MigrationJob, MigrationResult, MigrationStep } from './migration.ts';
import type { PostgresOptions } from './options.ts';
import { listFiles, listSqlFiles, readUpSection, withIncludes } from './sql-files.ts';

const SELF_TEST =
  encodeLogin({ user: 'postgres' }) +
  encodeMessage('Q', 'select now(), random(), gen_random_uuid(), pg_backend_pid(), pg_sleep(20)\0') +
  encodeMessage('Q', "select 'aw' || 'ake', clock_timestamp()\0");

/** `base` is the directory that the paths of the options are relative to. */
export function describePostgres(options: PostgresOptions, base: string): ServerSetup {
  const { version, binary, user, database, migrate, settings, port = 5432 } = options;
  const sqlFiles = [options.sql ?? []].flat().flatMap((each) => listSqlFiles(base, each));
  const inputs = [...(migrate?.inputs ?? []).flatMap((each) => listFiles(base, each)), ...withIncludes(base, sqlFiles)];
  const contents = inputs.map((file) => [
    file,
    fs.readFileSync(path.resolve(base, file), 'latin1').replaceAll('\r\n', '\n'),
  ]);
  const command = migrate && [migrate.command, migrate.stopAfter, migrate.env, migrate.cwd, port];
  const digest = digestOf('postgres', version, binary, user, database, command, settings, contents);
  return {
    digest,
    prepare() {
      const installation = findInstallation(POSTGRES, {
        ...options,
        ...(binary && { binary: path.resolve(base, binary) }),
      });
      const launch = launchOf(installation, settings);
      const name = (...parts: unknown[]): string => nameOfImage('postgres', installation, parts);
      const packed = cached(name(digest, launch.args), () => {
        const emptyImage = cached(name(), () => initialize(installation));
        const steps = listSteps(installation, options, sqlFiles, base);
        return runMigration({ launch, emptyImage, directory: base, port, user, database, steps });
      });
      return { launch, image: unpackImage(packed), imageDigest: createHash('sha256').update(packed).digest('hex') };
    },
  };
}

/** Returns the path of a program that is installed together with the server. */
export function toolOf({ binary }: Installation, name: string): string {
  return path.join(path.dirname(fs.realpathSync(binary)), name);
}

/** Returns the packed image of an empty server. */
function initialize(installation: Installation): Buffer {
  const image = withServerDirectory((directory): Image => {
    // The library gives a name to a user who has none.
    copyLibrary(path.join(directory, 'lockstep.so'));
    const env = { ...SERVER_ENVIRONMENT, LD_PRELOAD: './lockstep.so' };
    const initdb = toolOf(installation, 'initdb');
    // Each run restores the first segment of the log, so it is small.
    const args = [
      '-D',
      'data',
      '-U',
      'postgres',
      '-A',
      'trust',
      '-E',
      'UTF8',
      '--no-locale',
      '--no-sync',
      // A full disk must still be full afterwards.
      '--no-clean',
      '--wal-segsize=1',
    ];
    const options = { ...SERVER_USER, cwd: directory, env, encoding: 'utf8' } as const;
    const { status, error, stderr } = spawnSync(initdb, args, options);
    const asNobody = error !== undefined && 'uid' in SERVER_USER ? '. For root, it runs as the user nobody' : '';
    if (status !== 0)
      throw new ScenarioError(`${initdb} has failed: ${error?.message ?? stderr.trim()}${asNobody}`, undefined);
    return captureImage(path.join(directory, 'data'));
  });
  runSelfTest(launchOf(installation), image, SELF_TEST);
  return packImage(image);
}

export function quoteName(name: string): string {
  return `"${name.replaceAll('"', '""')}"`;
}

function listSteps(
  installation: Installation,
  options: PostgresOptions,
  sqlFiles: readonly string[],
  base: string,
): MigrationStep[] {
  const { user = 'postgres', database = 'postgres', migrate } = options;
  const psql = [toolOf(installation, 'psql'), '--no-psqlrc', '--quiet', '--output=/dev/null', '--set=ON_ERROR_STOP=1'];
  const asAdministrator = (sql: string): MigrationStep => ({
    name: sql,
    args: [...psql, '-U', 'postgres', '-d', 'postgres', '-c', sql],
  });
  return [
    ...(user === 'postgres' ? [] : [asAdministrator(`create user ${quoteName(user)} superuser`)]),
    ...(database === 'postgres'
      ? []
      : [asAdministrator(`create database ${quoteName(database)} owner ${quoteName(user)}`)]),
    ...(migrate === undefined
      ? []
      : [
          {
            name: `\`${migrate.command}\``,
            args: ['/bin/sh', '-c', migrate.command],
            cwd: migrate.cwd,
            env: migrate.env,
            isShown: true,
            stopAfter: migrate.stopAfter,
          },
        ]),
    ...sqlFiles.map((file): MigrationStep => {
      const up = readUpSection(base, file);
      return up === undefined
        ? { name: file, args: [...psql, '--file', file] }
        : { name: file, args: [...psql, '--file', '-'], input: up };
    }),
    // The log that `initdb` writes depends on the locales of the machine. Runs must not.
    asAdministrator('select pg_switch_wal()'),
  ];
}

/** Returns the packed image. A migration command is asynchronous, so it runs beside the server in another process. */
function runMigration(job: MigrationJob): Buffer {
  const program = fileURLToPath(new URL('../../dist/postgres/main.js', import.meta.url));
  const { status, signal, output } = spawnSync(process.execPath, [program], {
    input: v8.serialize(job),
    // Modules of NODE_OPTIONS may print, so the result has a pipe of its own.
    stdio: ['pipe', 'ignore', 'inherit', 'pipe'],
    maxBuffer: Infinity,
  });
  if (status !== 0) throw new ScenarioError(`the setup of the database has ended with ${signal ?? status}`, undefined);
  const result = v8.deserialize(output[3]!) as MigrationResult;
  if ('image' in result) return result.image;
  throw result.isServerError ? new ServerError(result.problem) : new ScenarioError(result.problem, undefined);
}
