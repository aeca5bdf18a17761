/** Options shared by all databases. */
import { ENVIRONMENT } from '@barksim/processes';
import * as s from '@barksim/sim-core/schema';
import type { PortOptions } from '../process/listen.ts';
import type { InstallationOptions } from '../supervised/installation.ts';
import { SERVER_OPTIONS } from '../supervised/server-options.ts';

/** Paths are relative to the nearest directory with a `package.json` above the file that defines the server. */
export interface DatabaseOptions extends Partial<PortOptions>, InstallationOptions {
  /** A user to create, with all privileges. */
  readonly user?: string;
  /** The database in which migrations and checks run. */
  readonly database?: string;
  /** The command that creates the schema. It runs once, outside the simulation, in a copy of the project. */
  readonly migrate?: Migration;
  /** Server settings, by name. */
  readonly settings?: Readonly<Record<string, string | number | boolean>>;
}

/** The options that PostgreSQL and MySQL share. */
export interface SqlOptions extends DatabaseOptions {
  /** SQL files to run once, after `migrate`. For a directory, its `.sql` files run in path order. */
  readonly sql?: string | readonly string[];
  /** Queries that must return no rows after each commit. A query is skipped while a client has its table locked. */
  readonly always?: SqlChecks;
  /** Queries that must return no rows in the end. A run with no `duration` continues until they pass. */
  readonly eventually?: SqlChecks;
}

/** Queries keyed by property name. A property holds if its query returns no rows. */
export type SqlChecks = Readonly<Record<string, string>>;

export interface Migration {
  /**
   * A shell command, such as `knex migrate:latest`. barksim sets `DATABASE_URL` and the environment variables used by
   * the database's own client.
   */
  readonly command: string;
  /** Files and directories the command needs that are hidden by default, such as git-ignored files. */
  readonly inputs?: readonly string[];
  /** Extra environment variables. You can reuse your service's database URL: any host name leads to this server. */
  readonly env?: Readonly<Record<string, string>>;
  /** The working directory, such as `packages/db`. It doesn't affect how `inputs` are resolved. */
  readonly cwd?: string;
  /** Kills the command once it prints this string. Use it for a service that migrates on startup and keeps running. */
  readonly stopAfter?: string;
  /** A SQL file or directory to run before the command, such as the migrations that a seed script depends on. */
  readonly sql?: string;
}

/** The options that migrations and build steps share. */
export const COMMAND_OPTIONS = {
  command: s.nonBlank('a shell command'),
  inputs: s.nonEmpty(s.listOf(s.nonBlank('a path'), "a list of paths, such as ['dist']"), 'at least one path'),
  env: ENVIRONMENT,
  cwd: s.nonBlank("a directory, such as 'apps/web'"),
};

const MIGRATION = { ...COMMAND_OPTIONS, stopAfter: s.nonBlank('text that the command prints once it has migrated') };
const MIGRATION_DETAILS = {
  required: ['command'],
  expected: "a command and any git-ignored files it reads, such as { command: 'node dist/db.js', inputs: ['dist'] }",
} as const;
const CHECKS = s.recordOf(
  s.nonBlank('a SQL query'),
  "queries by name, such as { 'no debt': 'select * from account where balance < 0' }",
);

export const DATABASE_OPTIONS = {
  ...SERVER_OPTIONS,
  user: s.nonBlank('a name'),
  database: s.nonBlank('a name'),
  migrate: s.object(MIGRATION, MIGRATION_DETAILS),
};

export const SQL_OPTIONS = {
  ...DATABASE_OPTIONS,
  migrate: s.object<Migration>({ ...MIGRATION, sql: s.nonBlank('a path') }, MIGRATION_DETAILS),
  sql: s.orList(s.matching(/^[^;\n(]+$/, "paths, such as 'db/schema.sql'")),
  always: CHECKS,
  eventually: CHECKS,
};
