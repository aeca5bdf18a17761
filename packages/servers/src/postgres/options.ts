/** The options of `postgresServer`. */
import { checkOptionNames, ContractError, type OptionNames } from '@barksim/sim-core';
import type { PortOptions } from '../listen.ts';
import type { InstallationOptions } from '../real/installation.ts';

/** Queries by the name of their property. The property holds if its query returns no rows. */
export type SqlChecks = Readonly<Record<string, string>>;

/** Paths are relative to the nearest directory with a `package.json` above the file that calls `postgresServer`. */
export interface PostgresOptions extends Partial<PortOptions>, InstallationOptions {
  /** A superuser besides `postgres`. Any password works. */
  readonly user?: string;
  /** The database that gets the schema and the checks. Default: `postgres`. */
  readonly database?: string;
  /** The command that creates the schema. It runs once, outside of the simulation. */
  readonly migrate?: Migration;
  /** Files that `psql` runs once, after `migrate`. A directory stands for its `.sql` files, in the order of their paths. */
  readonly sql?: string | readonly string[];
  /** Settings of `postgresql.conf`, such as `{ max_connections: 20 }`. */
  readonly settings?: Readonly<Record<string, string | number | boolean>>;
  /** Queries that must return no rows after each commit. One cannot run while a client has locked its whole table. */
  readonly always?: SqlChecks;
  /** Queries that must return no rows at the end of a run. Without `duration`, the run waits for them. */
  readonly eventually?: SqlChecks;
}

export interface Migration {
  /** For the shell, such as `knex migrate:latest`. It gets `DATABASE_URL` and the variables `PGHOST` and so on. */
  readonly command: string;
  /** The files and directories that it reads, such as `['migrations']`. It runs again only if one of them changes. */
  readonly inputs: readonly string[];
  /** More variables, usually those of the service. Every host name leads to this server, at its `port` and at 5432. */
  readonly env?: Readonly<Record<string, string>>;
  /** The directory in which it runs, such as `packages/db`. `inputs` are not relative to it. */
  readonly cwd?: string;
  /** For a service that migrates at its start, and then keeps running. It is killed once it has printed this text. */
  readonly stopAfter?: string;
}

const OPTION_NAMES: OptionNames<PostgresOptions> = {
  port: true,
  failures: true,
  version: true,
  binary: true,
  user: true,
  database: true,
  migrate: true,
  sql: true,
  settings: true,
  always: true,
  eventually: true,
};

const MIGRATION_NAMES: OptionNames<Migration> = { command: true, inputs: true, env: true, cwd: true, stopAfter: true };

const isText = (value: unknown): boolean => typeof value === 'string' && value !== '';
const isTexts = (value: unknown): boolean => Array.isArray(value) && value.every(isText);
const isRecord = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const isChecks = (value: unknown): boolean => isRecord(value) && Object.values(value).every(isText);
const CHECKS = "queries by name, such as { 'no debt': 'select * from account where balance < 0' }";

const TYPES: Partial<Record<keyof PostgresOptions, readonly [test: (value: any) => boolean, expected: string]>> = {
  user: [isText, 'a name'],
  database: [isText, 'a name'],
  migrate: [
    (value) =>
      isText(value?.command) && isTexts(value.inputs) && value.inputs.length > 0 && isText(value.stopAfter ?? 'none'),
    "a command and the files that it reads, such as { command: 'knex migrate:latest', inputs: ['migrations'] }",
  ],
  sql: [
    (value) => [value].flat().every((path) => isText(path) && !/[;\n(]/.test(path)),
    "paths, such as 'db/schema.sql'",
  ],
  settings: [isRecord, 'values by name, such as { max_connections: 20 }'],
  always: [isChecks, CHECKS],
  eventually: [isChecks, CHECKS],
};

/** Throws ContractError if an option is unknown or has the wrong type. */
export function checkPostgresOptions(options: PostgresOptions): void {
  if (Object.hasOwn(options ?? {}, 'atTheEnd'))
    throw new ContractError(
      "postgresServer() has no option `atTheEnd`: expected `eventually`, such as eventually: { 'no jobs': 'select * from job' }",
    );
  checkOptionNames(options, OPTION_NAMES, 'postgresServer()');
  for (const [name, [test, expected]] of Object.entries(TYPES)) {
    const value = options[name as keyof PostgresOptions];
    if (value !== undefined && !test(value))
      throw new ContractError(`invalid \`${name}\` of postgresServer(): expected ${expected}`);
  }
  if (options.migrate !== undefined) checkMigration(options.migrate);
}

function checkMigration(migration: Migration): void {
  checkOptionNames(migration, MIGRATION_NAMES, '`migrate`');
  const { env = {}, cwd = '.' } = migration;
  if (!isRecord(env) || Object.values(env).some((value) => typeof value !== 'string'))
    throw new ContractError("invalid `migrate.env`: expected strings by name, such as { DB_PORT: '5432' }");
  if (!isText(cwd)) throw new ContractError("invalid `migrate.cwd`: expected a directory, such as 'packages/db'");
}
