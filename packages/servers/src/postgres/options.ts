/** Options for `postgresServer`. */
import type { SqlOptions } from '../images/database-options.ts';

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

export const DEFAULTS = { port: 5432, database: 'postgres' };
