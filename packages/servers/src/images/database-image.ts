/** Builds a database image (its initial data directory) by running the user's migrations on an empty server. */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { declareEnvFiles } from '@barksim/processes/env-files';
import { digestOf, ignoringErrors } from '@barksim/processes';
import { announcePreparation } from '@barksim/sim-core/internal';
import { digestSources, type Sources } from './inputs.ts';
import { cached } from '../supervised/cache.ts';
import { nameOfImage, packImage, unpackImage, type Image } from '../supervised/image.ts';
import { findInstallation, type Installation, type Product } from '../supervised/installation.ts';
import type { Launch, ServerSetup } from '../supervised/launch.ts';
import { runJob } from './job-process.ts';
import type { MigrationJob, MigrationStep } from './migration.ts';
import type { DatabaseOptions, Migration } from './database-options.ts';
import { listFiles } from './sql-files.ts';

export interface ImageRecipe {
  readonly product: Product;
  /** The module whose default export calls `buildImage`. */
  readonly builder: URL;
  readonly port: number;
  /** Environment variables, such as `DATABASE_URL`, that point migration commands to `127.0.0.1:MIGRATION_PORT`. */
  readonly variables: Readonly<Record<string, string>>;
  /** The files to include in the image's cache key, in addition to those that the `migrate` command can read. */
  readonly files: Iterable<string>;
  /** Additional plain data that the image depends on. It is passed to the builder's `MigrationProtocol`. */
  readonly data?: unknown;
  launchOf(installation: Installation): Launch;
  /** Returns the image of an empty server. All scenarios share it, so it must not depend on their options. */
  initialize(installation: Installation): Image;
  /** Returns all build steps. `migration` holds the step for the `migrate` option, if there is one. */
  listSteps(installation: Installation, migration: readonly MigrationStep[]): readonly MigrationStep[];
}

/** Describes how to build and launch a database server. Paths in `recipe` and `options` are relative to `base`. */
export function describeDatabase(recipe: ImageRecipe, options: DatabaseOptions, base: string): ServerSetup {
  const { product, port, variables, data } = recipe;
  const { version, binary, user, database, migrate, settings } = options;
  const inputs = [...recipe.files].flatMap((each) => listFiles(base, each));
  const contents = inputs.map((file) => [
    file,
    fs.readFileSync(path.resolve(base, file), 'latin1').replaceAll('\r\n', '\n'),
  ]);
  const envDirectories = listEnvDirectories(base, migrate);
  for (const directory of envDirectories) declareEnvFiles(directory);
  const command = migrate && [migrate.command, migrate.stopAfter, migrate.env, migrate.cwd, migrate.sql];
  const digest = digestOf(product.name, version, binary, port, user, database, command, settings, contents, data);
  const findServer = (): Installation => findInstallation(product, options, base);
  let sources: string | undefined;
  const digestOnce = (): string | undefined =>
    (sources ??= migrate && digestSources({ ...sourcesOf(migrate, base), command: '', databases: [] }));
  return {
    digest,
    sources: migrate && ignoringErrors(findServer) && digestOnce(),
    prepare() {
      const installation = findServer();
      const launch = recipe.launchOf(installation);
      const name = (...parts: unknown[]): string => nameOfImage(product.programs[0]!, installation, parts);
      const packed = cached(name(digest, launch.args, digestOnce()), () => {
        announcePreparation(`building the ${installation.name} image (only needed once for these options)`);
        const emptyImage = cached(name(), () => packImage(recipe.initialize(installation)));
        const steps = recipe.listSteps(installation, migrate === undefined ? [] : [stepOf(migrate, base)]);
        const job = { launch, emptyImage, directory: base, envDirectories, variables, data, steps };
        return runJob('the database setup', recipe.builder, job satisfies MigrationJob);
      });
      return { launch, image: unpackImage(packed), imageDigest: createHash('sha256').update(packed).digest('hex') };
    },
  };
}

/** Returns the folders where a migration tool may look for `.env`, including input folders such as `prisma/`. */
function listEnvDirectories(base: string, migrate: Migration | undefined): string[] {
  const isDirectory = (name: string): boolean => fs.statSync(path.resolve(base, name)).isDirectory();
  const inputFolders = (migrate?.inputs ?? []).map((input) => (isDirectory(input) ? input : path.dirname(input)));
  const names = ['.', migrate?.cwd ?? '.', ...inputFolders];
  return [...new Set(names.map((name) => path.resolve(base, name)))];
}

function sourcesOf({ cwd = '.', inputs }: Migration, directory: string): Sources {
  const base = fs.realpathSync(directory);
  const place = (name: string): string => path.resolve(base, name);
  return { base, cwd: fs.realpathSync(place(cwd)), inputs: inputs?.map(place) };
}

function stepOf(migrate: Migration, base: string): MigrationStep {
  const { command, env, stopAfter } = migrate;
  const sources = sourcesOf(migrate, base);
  return { name: `\`${command}\``, args: ['/bin/sh', '-c', command], env, sources, stopAfter };
}
