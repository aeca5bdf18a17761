/** Options for `postgresServer`. */
import { ContractError } from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import { SQL_OPTIONS, type SqlOptions } from '../images/database-options.ts';

/** Paths are relative to the nearest directory with a `package.json` above the file that calls `postgresServer`. */
export interface PostgresOptions extends SqlOptions {
  /** A superuser to create in addition to `postgres`. Any password works. */
  readonly user?: string;
  /** The database in which migrations and checks run. Default: `postgres`. */
  readonly database?: string;
  /** A schema to create in `database` and use as its `search_path`, like `?schema=` in Prisma. Default: `public`. */
  readonly schema?: string;
  /** `postgresql.conf` settings, such as `{ max_connections: 20 }`. */
  readonly settings?: Readonly<Record<string, string | number | boolean>>;
  /**
   * Accepts TLS connections from Node.js processes, for example with `sslmode=require`. Linux programs must still
   * connect without TLS. Default: false.
   */
  readonly tls?: boolean;
  /** Makes the first node of the group a primary, and the others its hot standbys. Default: false. */
  readonly replication?: boolean;
}

const OPTIONS = s.object<PostgresOptions>({
  ...SQL_OPTIONS,
  schema: s.nonBlank('a name'),
  tls: s.trueOrFalse,
  replication: s.trueOrFalse,
});

/** Throws ContractError if an option is unknown or has the wrong type. */
export function checkPostgresOptions(options: PostgresOptions): void {
  s.checkOptions(options, OPTIONS, 'postgresServer()');
  if (options.settings?.['synchronous_standby_names'] && options.replication !== true)
    throw new ContractError('each commit would wait for `synchronous_standby_names`: expected `replication: true` too');
}
