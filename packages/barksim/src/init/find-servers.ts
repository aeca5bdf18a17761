/** Finds out from the dependencies and files of a project which servers its service needs. */
import fs from 'node:fs';
import path from 'node:path';
import { globSync } from 'tinyglobby';
import type { Migration } from '@barksim/servers';
import type { StartCommand } from './start-command.ts';
import type { UserProject } from './user-project.ts';

/** Options of `postgresServer`, with paths relative to the project. Empty if no schema was found. */
interface Schema {
  readonly sql?: string;
  readonly migrate?: Migration;
}

export interface Servers {
  /** The node `db`. */
  readonly postgres: Schema | undefined;
  /** The model is a sidecar on `localhost`. The real server is the node `redis`. */
  readonly redis: 'model' | 'real' | undefined;
}

const POSTGRES_CLIENTS = ['pg', 'postgres', 'pg-promise', 'slonik', '@prisma/adapter-pg', 'pg-boss', 'graphile-worker'];
const REDIS_CLIENTS = ['redis', 'ioredis'];
/** These use streams, which the model lacks. */
const REAL_REDIS_CLIENTS = ['bullmq', '@nestjs/bullmq'];

/** By package. A script of the project might name a real database, so `init` runs none. */
const MIGRATION_COMMANDS = { 'node-pg-migrate': 'node-pg-migrate up', knex: 'knex migrate:latest' };
const MIGRATION_FOLDERS = ['migrations', 'db/migrations', 'src/migrations', 'src/db/migrations'];
/** The first one that exists, and has SQL, is the schema. */
const SQL_PLACES = [
  'prisma/migrations',
  'drizzle',
  ...['', 'db/', 'sql/', 'src/', 'src/db/'].flatMap((folder) => [`${folder}schema.sql`, `${folder}init.sql`]),
  ...MIGRATION_FOLDERS,
];

export function findServers(project: UserProject): Servers {
  const usesAny = (names: readonly string[]): boolean => names.some((name) => name in project.packages);
  return {
    postgres: usesAny(POSTGRES_CLIENTS) ? findSchema(project) : undefined,
    redis: usesAny(REAL_REDIS_CLIENTS) ? 'real' : usesAny(REDIS_CLIENTS) ? 'model' : undefined,
  };
}

function findSchema({ directory, packages }: UserProject): Schema {
  const exists = (name: string): boolean => fs.existsSync(path.join(directory, name));
  const folders = MIGRATION_FOLDERS.filter(exists);
  const [, command] = Object.entries(MIGRATION_COMMANDS).find(([name]) => name in packages) ?? [];
  if (command !== undefined && folders.length > 0)
    return { migrate: { command, inputs: [...folders, ...globSync('knexfile.*', { cwd: directory })] } };
  const sql = SQL_PLACES.filter(exists).find(
    (place) => place.endsWith('.sql') || globSync(`${place}/**/*.sql`, { cwd: directory }).length > 0,
  );
  return sql === undefined ? {} : { sql };
}

/** Returns the options of `nodeProcess` with which the service reaches the real servers. */
export function connectionOptions({ env, postgres, redis }: StartCommand & Servers): {
  env: Record<string, string>;
  waitFor: string[];
} {
  return {
    env: {
      ...env,
      ...(postgres && { DATABASE_URL: 'postgres://postgres@db/postgres', PGHOST: 'db', PGUSER: 'postgres' }),
      ...(redis === 'real' && { REDIS_URL: 'redis://redis:6379', REDIS_HOST: 'redis' }),
    },
    waitFor: [...(postgres === undefined ? [] : ['db:5432']), ...(redis === 'real' ? ['redis:6379'] : [])],
  };
}

export function debianPackagesOf({ postgres, redis }: Servers): string[] {
  return [...(postgres === undefined ? [] : ['postgresql']), ...(redis === 'real' ? ['redis-server'] : [])];
}

/** Returns a sentence for each real server, with a space after it. */
export function describeServers({ postgres, redis }: Servers): string {
  const source = postgres?.sql ?? (postgres?.migrate && `\`${postgres.migrate.command}\``);
  const schema = source === undefined ? 'no tables: set `sql` or `migrate` to create some' : `the schema of ${source}`;
  return [
    postgres === undefined ? '' : `DATABASE_URL leads to a real PostgreSQL with ${schema}. `,
    redis === 'real' ? 'REDIS_URL leads to a real Redis. ' : '',
  ].join('');
}
