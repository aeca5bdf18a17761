/** The options of `postgresServer`. */
import { ContractError } from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import { SQL_OPTIONS, type SqlOptions } from '../images/database-options.ts';

/** Paths are relative to the nearest directory with a `package.json` above the file that calls `postgresServer`. */
export interface PostgresOptions extends SqlOptions {
  /** A superuser besides `postgres`. Any password works. */
  readonly user?: string;
  /** The database that gets the schema and the checks. Default: `postgres`. */
  readonly database?: string;
  /** A schema to create in `database`, as its `search_path`. Prisma has it in its URL. Default: `public`. */
  readonly schema?: string;
  /** Settings of `postgresql.conf`, such as `{ max_connections: 20 }`. */
  readonly settings?: Readonly<Record<string, string | number | boolean>>;
  /**
   * Accepts TLS from Node.js processes, as for `sslmode=require`. Linux programs must not ask for it. Default: false.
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
