/** The options of `mysqlServer`. */
import * as s from '@barksim/sim-core/schema';
import { SQL_OPTIONS, type SqlOptions } from '../images/database-options.ts';

/** Paths are relative to the nearest directory with a `package.json` above the file that calls `mysqlServer`. */
export interface MysqlOptions extends SqlOptions {
  /** 8 or 9 for MySQL, and 10 or 11 for MariaDB. Default: the one on the PATH, or else one in the usual folders. */
  readonly version?: number;
  /** A user with all rights, besides `root`. Any password works for both. */
  readonly user?: string;
  /** The database that gets the schema and the checks. Default: `test`. */
  readonly database?: string;
  /** Settings of `my.cnf`, such as `{ transaction_isolation: 'READ-COMMITTED' }`. */
  readonly settings?: Readonly<Record<string, string | number | boolean>>;
}

export const DEFAULT_PORT = 3306;
export const DEFAULT_DATABASE = 'test';
/** The user of barksim's own sessions. */
export const ADMINISTRATOR = 'barksim';

/** Throws ContractError if an option is unknown or invalid. */
export function checkMysqlOptions(options: MysqlOptions): void {
  s.checkOptions(options, s.object<MysqlOptions>(SQL_OPTIONS), 'mysqlServer()');
}
