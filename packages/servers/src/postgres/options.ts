/** The options of `postgresServer`. */
import { checkDatabaseOptions, SQL_OPTIONS, type SqlOptions } from '../database/options.ts';

/** Paths are relative to the nearest directory with a `package.json` above the file that calls `postgresServer`. */
export interface PostgresOptions extends SqlOptions {
  /** A superuser besides `postgres`. Any password works. */
  readonly user?: string;
  /** The database that gets the schema and the checks. Default: `postgres`. */
  readonly database?: string;
  /** Settings of `postgresql.conf`, such as `{ max_connections: 20 }`. */
  readonly settings?: Readonly<Record<string, string | number | boolean>>;
}

/** Throws ContractError if an option is unknown or has the wrong type. */
export function checkPostgresOptions(options: PostgresOptions): void {
  checkDatabaseOptions(options, SQL_OPTIONS, 'postgresServer()');
}
