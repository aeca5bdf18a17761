/** The options that all databases have. */
import path from 'node:path';
import { ENVIRONMENT, findFile } from '@barksim/processes';
import { isAwaitedRowsFile } from '@barksim/services/internal';
import * as s from '@barksim/sim-core/schema';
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
  /**
   * For the shell, such as `knex migrate:latest`. It gets `DATABASE_URL`, and the variables of the database's own
   * client.
   */
  readonly command: string;
  /** Files and directories that it reads although they are hidden by default, such as those that git ignores. */
  readonly inputs?: readonly string[];
  /** More variables, usually those of the service. Every host name leads to this server, at its `port`. */
  readonly env?: Readonly<Record<string, string>>;
  /** The directory in which it runs, such as `packages/db`. `inputs` are not relative to it. */
  readonly cwd?: string;
  /** For a service that migrates at its start, and then keeps running. It is killed once it has printed this text. */
  readonly stopAfter?: string;
  /**
   * A file or a directory of SQL that runs before the command, such as the migrations before a script with seed data.
   */
  readonly sql?: string;
}

export const SERVER_OPTIONS = { port: s.port, failures: s.anObject(), binary: s.nonBlank('a path') };

/** The options that migrations and build steps share. */
export const COMMAND_OPTIONS = {
  command: s.nonBlank('a shell command'),
  inputs: s.nonEmpty(s.listOf(s.nonBlank('a path'), "a list of paths, such as ['dist']"), 'at least one path'),
  env: ENVIRONMENT,
  cwd: s.nonBlank("a directory, such as 'apps/web'"),
};

const MIGRATION = { ...COMMAND_OPTIONS, stopAfter: s.nonBlank('a string that the command prints') };
const MIGRATION_DETAILS = {
  required: ['command'],
  expected: "a command and any hidden files that it reads, such as { command: 'node dist/db.js', inputs: ['dist'] }",
} as const;
const CHECKS = s.recordOf(
  s.nonBlank('a SQL query'),
  "queries by name, such as { 'no debt': 'select * from account where balance < 0' }",
);

export const DATABASE_OPTIONS: s.Entries<DatabaseOptions> = {
  ...SERVER_OPTIONS,
  version: s.anything,
  user: s.nonBlank('a name'),
  database: s.nonBlank('a name'),
  migrate: s.object(MIGRATION, MIGRATION_DETAILS),
  settings: s.anObject('values by name, such as { max_connections: 20 }'),
};

export const SQL_OPTIONS: s.Entries<SqlOptions> = {
  ...DATABASE_OPTIONS,
  migrate: s.object<Migration>({ ...MIGRATION, sql: s.nonBlank('a path') }, MIGRATION_DETAILS),
  sql: s.orList(s.matching(/^[^;\n(]+$/, "paths, such as 'db/schema.sql'")),
  always: CHECKS,
  eventually: CHECKS,
};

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
