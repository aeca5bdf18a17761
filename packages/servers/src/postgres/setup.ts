/** Builds the image of a PostgreSQL server: `initdb`, then the user's migration and SQL files. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { ScenarioError } from '@barksim/sim-core';
import { encodeLogin, encodeMessage } from '@barksim/processes/internal';
import { cachedFile, digestOf } from '../real/cache.ts';
import { captureImage, nameOfImage, readImage, writeImage } from '../real/image.ts';
import { findInstallation, type Installation } from '../real/installation.ts';
import { copyLibrary } from '../real/library.ts';
import { runSelfTest } from '../real/self-test.ts';
import { createServerDirectory, SERVER_ENVIRONMENT, SERVER_USER } from '../real/server-directory.ts';
import type { ServerSetup } from '../real/server-tape.ts';
import { launchOf, POSTGRES } from './launch.ts';
import type { MigrationJob, MigrationStep } from './migration.ts';
import type { PostgresOptions } from './options.ts';
import { listFiles, listSqlFiles, readUpSection, withIncludes } from './sql-files.ts';

const SELF_TEST =
  encodeLogin({ user: 'postgres' }) +
  encodeMessage('Q', 'select now(), random(), gen_random_uuid(), pg_backend_pid(), pg_sleep(20)\0') +
  encodeMessage('Q', "select 'aw' || 'ake', clock_timestamp()\0");

/** `base` is the directory that the paths of the options are relative to. */
export function describePostgres(options: PostgresOptions, base: string): ServerSetup {
  const { version, binary, user, database, migrate, settings } = options;
  const sqlFiles = [options.sql ?? []].flat().flatMap((each) => listSqlFiles(base, each));
  const inputs = [...(migrate?.inputs ?? []).flatMap((each) => listFiles(base, each)), ...withIncludes(base, sqlFiles)];
  const contents = inputs.map((file) => [
    file,
    fs.readFileSync(path.resolve(base, file), 'latin1').replaceAll('\r\n', '\n'),
  ]);
  const digest = digestOf('postgres', version, binary, user, database, migrate?.command, settings, contents);
  return {
    digest,
    prepare() {
      const installation = findInstallation(POSTGRES, {
        ...options,
        ...(binary && { binary: path.resolve(base, binary) }),
      });
      const launch = launchOf(installation, settings);
      const name = (...parts: unknown[]): string => nameOfImage('postgres', installation, parts);
      const file = cachedFile(name(digest, launch.args), (imageFile) => {
        const emptyImageFile = cachedFile(name(), (empty) => initialize(installation, empty));
        const steps = listSteps(installation, options, sqlFiles, base);
        runMigration({ launch, emptyImageFile, imageFile, directory: base, user, database, steps });
      });
      return { launch, image: readImage(file) };
    },
  };
}

/** Returns the path of a program that is installed together with the server. */
function toolOf({ binary }: Installation, name: string): string {
  return path.join(path.dirname(fs.realpathSync(binary)), name);
}

function initialize(installation: Installation, imageFile: string): void {
  const directory = createServerDirectory();
  try {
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
      '--wal-segsize=1',
    ];
    const options = { ...SERVER_USER, cwd: directory, env, encoding: 'utf8' } as const;
    const { status, error, stderr } = spawnSync(initdb, args, options);
    const asNobody = error !== undefined && 'uid' in SERVER_USER ? '. For root, it runs as the user nobody' : '';
    if (status !== 0)
      throw new ScenarioError(`${initdb} has failed: ${error?.message ?? stderr.trim()}${asNobody}`, undefined);
    const image = captureImage(path.join(directory, 'data'));
    runSelfTest(launchOf(installation), image, SELF_TEST);
    writeImage(imageFile, image);
  } finally {
    fs.rmSync(directory, { recursive: true });
  }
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
  const quote = (name: string): string => `"${name.replaceAll('"', '""')}"`;
  return [
    ...(user === 'postgres' ? [] : [asAdministrator(`create user ${quote(user)} superuser`)]),
    ...(database === 'postgres' ? [] : [asAdministrator(`create database ${quote(database)} owner ${quote(user)}`)]),
    ...(migrate === undefined
      ? []
      : [{ name: `\`${migrate.command}\``, args: ['/bin/sh', '-c', migrate.command], isShown: true }]),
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

/** A migration command is asynchronous, so it runs beside the server in another process. */
function runMigration(job: MigrationJob): void {
  const program = fileURLToPath(new URL('../../dist/postgres/main.js', import.meta.url));
  const { status, signal, stdout } = spawnSync(process.execPath, [program], {
    input: JSON.stringify(job),
    stdio: ['pipe', 'pipe', 'inherit'],
    encoding: 'utf8',
  });
  if (status !== 0)
    throw new ScenarioError(stdout || `the setup of the database has ended with ${signal ?? status}`, undefined);
}
