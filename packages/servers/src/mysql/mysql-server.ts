import type { NodeProcess } from '@barksim/services/internal';
import * as s from '@barksim/sim-core/schema';
import { SQL_OPTIONS } from '../images/database-options.ts';
import { defineServer } from '../process/define-server.ts';
import { databaseServer } from '../sessions/database-server.ts';
import { SQL } from '../sessions/sql/sql-checks.ts';
import { SqlProtocol } from '../sessions/sql/sql-protocol.ts';
import { settingsExcept, versionOf } from '../supervised/server-options.ts';
import { MYSQL_DIALECT } from './dialect.ts';
import { FIXED_SETTINGS, MYSQL } from './launch.ts';
import { DEFAULTS, type MysqlOptions } from './options.ts';
import { describeMysql } from './setup.ts';

/** How long a connection is idle before keepalive probes start. Linux's default of two hours would outlast a run. */
const KEEP_ALIVE_MILLIS = 10_000;

const OPTIONS = s.object<MysqlOptions>({
  ...SQL_OPTIONS,
  version: versionOf(MYSQL),
  settings: settingsExcept(FIXED_SETTINGS, '{ max_connections: 20 }'),
});

/**
 * Runs a real MariaDB or MySQL server on virtual time, on port 3306 by default. The `root` user can connect with any
 * password. Requires Linux with the server installed.
 *
 * Throws ScenarioError if an option is invalid. A missing server or a failing migration is reported on the first run.
 *
 * @example
 * import { mysqlServer } from 'barksim/servers';
 *
 * // For the URL mysql://shop:secret@db/shop
 * const db = mysqlServer({
 *   user: 'shop',
 *   database: 'shop',
 *   sql: 'db/schema.sql',
 *   always: { 'no account is overdrawn': 'select * from account where balance < 0' },
 * });
 */
export function mysqlServer(options: MysqlOptions = {}): NodeProcess {
  return defineServer(mysqlServer, (caller) => {
    s.checkOptions(options, OPTIONS, 'mysqlServer()');
    return databaseServer(options, caller, {
      kind: 'mysql',
      defaults: DEFAULTS,
      keepAliveMillis: KEEP_ALIVE_MILLIS,
      language: SQL,
      describe: describeMysql,
      createProtocol: (checked, ...boot) => new SqlProtocol({ ...checked, dialect: MYSQL_DIALECT }, ...boot),
    });
  });
}
