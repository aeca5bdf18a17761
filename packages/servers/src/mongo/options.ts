/** Options for `mongoServer`. */
import type { DatabaseOptions } from '../images/database-options.ts';

/** Queries in `mongosh` syntax, keyed by property name. A property holds if its query returns no documents. */
export type MongoChecks = Readonly<Record<string, string>>;

export interface MongoOptions extends DatabaseOptions {
  /** The user that clients log in as. It is created in both `admin` and your database. Logging in is optional. */
  readonly user?: string;
  /** The password for `user`. It must match the one that clients send. */
  readonly password?: string;
  /** The database used for `migrate`, `documents` and the checks. Default: `test`. */
  readonly database?: string;
  /**
   * The name of the single-member replica set, or `false` for a standalone server, which doesn't support transactions.
   * Default: `rs0`.
   */
  readonly replicaSet?: string | false;
  /** Extended JSON files to insert once, after `migrate`. They look like `{ "accounts": [{ "balance": 100 }] }`. */
  readonly documents?: string | readonly string[];
  /** Parameters for `--setParameter`, such as `{ ttlMonitorSleepSecs: 1 }`. */
  readonly settings?: Readonly<Record<string, string | number | boolean>>;
  /** Queries that must return no documents after each commit. */
  readonly always?: MongoChecks;
  /** Queries that must return no documents in the end. A run with no `duration` continues until they pass. */
  readonly eventually?: MongoChecks;
}

export const DEFAULTS = { port: 27017, database: 'test', replicaSet: 'rs0' };

export type CompleteOptions = MongoOptions & Required<Pick<MongoOptions, keyof typeof DEFAULTS>>;

export function withDefaults(options: MongoOptions): CompleteOptions {
  const { port = DEFAULTS.port, database = DEFAULTS.database, replicaSet = DEFAULTS.replicaSet } = options;
  return { ...options, port, database, replicaSet };
}
