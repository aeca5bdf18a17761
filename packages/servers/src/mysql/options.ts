/** Options for `mysqlServer`. */
import type { SqlOptions } from '../images/database-options.ts';

/** Paths are relative to the nearest directory with a `package.json` above the file that calls `mysqlServer`. */
export interface MysqlOptions extends SqlOptions {
  /** 8 or 9 for MySQL, and 10 or 11 for MariaDB. By default, barksim searches the PATH, then the usual folders. */
  readonly version?: number;
  /** A user to create in addition to `root`, with all privileges. Both can log in with any password. */
  readonly user?: string;
  /** The database in which migrations and checks run. Default: `test`. */
  readonly database?: string;
  /** `my.cnf` settings, such as `{ transaction_isolation: 'READ-COMMITTED' }`. */
  readonly settings?: Readonly<Record<string, string | number | boolean>>;
}

export const DEFAULTS = { port: 3306, database: 'test' };
/** The user for barksim's own sessions. */
export const ADMINISTRATOR = 'barksim';
