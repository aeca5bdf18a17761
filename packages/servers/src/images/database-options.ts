/** The options that all databases have. */
import path from 'node:path';
import { checkOptionNames, ContractError, type OptionNames } from '@barksim/sim-core';
import { findFile } from '@barksim/processes';
import { isAwaitedRowsFile } from '@barksim/services/internal';
import type { PortOptions } from '../process/listen.ts';
import type { InstallationOptions } from '../supervised/installation.ts';

/** Paths are relative to the nearest directory with a `package.json` above the file that defines the server. */
export interface DatabaseOptions extends Partial<PortOptions>, InstallationOptions {
  /** A user with all rights. */
  readonly user?: string;
  /** The database that gets the schema and the checks. */
  readonly database?: string;
  /** The command that creates the schema. It runs once, outside of the simulation, in a copy of the project. */
  readonly migrate?: Migration;
  /** Settings of the server, by name. */
  readonly settings?: Readonly<Record<string, string | number | boolean>>;
}

/** The options that PostgreSQL and MySQL share. */
export interface SqlOptions extends DatabaseOptions {
  /** Files that run once, after `migrate`. A directory stands for its `.sql` files, in the order of their paths. */
  readonly sql?: string | readonly string[];
  /** Queries that must return no rows after each commit. One cannot run while a client has locked its whole table. */
  readonly always?: SqlChecks;
  /** Queries that must return no rows at the end of a run. Without `duration`, the run waits for them. */
  readonly eventually?: SqlChecks;
}

/** Queries by the name of their property. The property holds if its query returns no rows. */
export type SqlChecks = Readonly<Record<string, string>>;

export interface Migration {
  /** For the shell, such as `knex migrate:latest`. It gets `DATABASE_URL`, and the variables of the database's own client. */
  readonly command: string;
  /** Files and directories that it reads although they are hidden by default, such as those that git ignores. */
  readonly inputs?: readonly string[];
  /** More variables, usually those of the service. Every host name leads to this server, at its `port`. */
  readonly env?: Readonly<Record<string, string>>;
  /** The directory in which it runs, such as `packages/db`. `inputs` are not relative to it. */
  readonly cwd?: string;
  /** For a service that migrates at its start, and then keeps running. It is killed once it has printed this text. */
  readonly stopAfter?: string;
  /** A file or a directory of SQL that runs before the command, such as the migrations before a script with seed data. */
  readonly sql?: string;
}

/** The test of each option's value, and what an error says to expect. `true`: other code checks the value. */
export type OptionTypes<Options> = {
  readonly [Name in keyof Options]-?: true | readonly [test: (value: any) => boolean, expected: string];
};

const MIGRATION_NAMES: OptionNames<Migration> = {
  command: true,
  inputs: true,
  env: true,
  cwd: true,
  stopAfter: true,
  sql: true,
};

export const isText = (value: unknown): boolean => typeof value === 'string' && value !== '';
export const isTexts = (value: unknown): boolean => Array.isArray(value) && value.every(isText);
export const isRecord = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const isChecks = (value: unknown): boolean => isRecord(value) && Object.values(value).every(isText);
const CHECKS = "queries by name, such as { 'no debt': 'select * from account where balance < 0' }";

export const DATABASE_OPTIONS: OptionTypes<DatabaseOptions> = {
  port: true,
  failures: true,
  version: true,
  binary: true,
  user: [isText, 'a name'],
  database: [isText, 'a name'],
  migrate: [
    (value) =>
      isText(value?.command) &&
      isTexts(value.inputs ?? []) &&
      value.inputs?.length !== 0 &&
      [value.stopAfter, value.sql].every((text) => isText(text ?? 'none')),
    "a command and any hidden files that it reads, such as { command: 'node dist/migrate.js', inputs: ['dist'] }",
  ],
  settings: [isRecord, 'values by name, such as { max_connections: 20 }'],
};

export const SQL_OPTIONS: OptionTypes<SqlOptions> = {
  ...DATABASE_OPTIONS,
  sql: [
    (value) => [value].flat().every((name) => isText(name) && !/[;\n(]/.test(name)),
    "paths, such as 'db/schema.sql'",
  ],
  always: [isChecks, CHECKS],
  eventually: [isChecks, CHECKS],
};

/** Throws ContractError if an option is unknown or has the wrong type. `caller` is such as `postgresServer()`. */
export function checkDatabaseOptions<Options extends DatabaseOptions>(
  options: Options,
  types: OptionTypes<Options>,
  caller: string,
): void {
  if (Object.hasOwn(options ?? {}, 'atTheEnd'))
    throw new ContractError(`${caller} has no option \`atTheEnd\`: expected \`eventually\``);
  const names = Object.keys(types) as (keyof Options & string)[];
  checkOptionNames(options, Object.fromEntries(names.map((name) => [name, true])) as OptionNames<Options>, caller);
  for (const name of names) {
    const type: OptionTypes<DatabaseOptions>['port'] = types[name];
    if (type !== true && options[name] !== undefined && !type[0](options[name]))
      throw new ContractError(`invalid \`${name}\` of ${caller}: expected ${type[1]}`);
  }
  if (options.migrate !== undefined) checkMigration(options.migrate);
  if (options.migrate?.sql !== undefined && !('sql' in types))
    throw new ContractError(`${caller} has no option \`migrate.sql\`: expected only a command`);
}

function checkMigration(migration: Migration): void {
  checkOptionNames(migration, MIGRATION_NAMES, '`migrate`');
  const { env = {}, cwd = '.' } = migration;
  if (!isRecord(env) || Object.values(env).some((value) => typeof value !== 'string'))
    throw new ContractError("invalid `migrate.env`: expected strings by name, such as { DB_PORT: '5432' }");
  if (!isText(cwd)) throw new ContractError("invalid `migrate.cwd`: expected a directory, such as 'packages/db'");
}

/** Throws if a path of the options does not exist. */
export function findDatabaseFiles({ sql = [], migrate }: Pick<SqlOptions, 'sql' | 'migrate'>, base: string): void {
  for (const name of [sql].flat()) findRowsFile('SQL file', name, base);
  for (const name of migrate?.inputs ?? []) findFile('input of the migration:', name, base);
  if (migrate?.sql !== undefined) findFile('SQL file', migrate.sql, base);
  if (migrate?.cwd !== undefined) findFile('directory of the migration:', migrate.cwd, base);
}

/** Throws if a file of `sql` or `documents` does not exist, unless `barksim record` is about to write it. */
export function findRowsFile(what: string, name: string, base: string): void {
  if (!isAwaitedRowsFile(path.resolve(base, name))) findFile(what, name, base);
}
