import { checkArguments, rememberCaller } from '@barksim/sim-core';
import { baseDirectoryOf } from '@barksim/processes';
import type { NodeProcess } from '@barksim/services/internal';
import { findDatabaseFiles } from '../images/database-options.ts';
import { withoutSkipped, type LiveSetup } from '../live/live-setup.ts';
import { checkInstallationOptions } from '../supervised/installation.ts';
import { sqlServer } from '../sessions/sql/sql-server.ts';
import { MYSQL_DIALECT } from './dialect.ts';
import { checkSettings, MYSQL } from './launch.ts';
import { checkMysqlOptions, DEFAULT_DATABASE, DEFAULT_PORT, type MysqlOptions } from './options.ts';
import { describeMysql } from './setup.ts';

/** How long a connection is idle before keepalive probes start. Linux's default of two hours would outlast a run. */
const KEEP_ALIVE_MILLIS = 10_000;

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
  const base = baseDirectoryOf(mysqlServer);
  const locate = rememberCaller(mysqlServer);
  checkArguments(locate, () => {
    checkMysqlOptions(options);
    checkInstallationOptions(MYSQL, options);
    checkSettings(options.settings);
    findDatabaseFiles(options, base);
  });
  const { port = DEFAULT_PORT, failures = {}, database = DEFAULT_DATABASE, always, eventually } = options;
  const server = sqlServer({
    dialect: MYSQL_DIALECT,
    listening: { port, failures, keepAliveMillis: KEEP_ALIVE_MILLIS },
    describe: () => describeMysql(options, base),
    checks: { database, always, eventually, locate },
  });
  const live: LiveSetup = {
    kind: 'mysql',
    port,
    database,
    prepare: (skipped) =>
      describeMysql({ ...options, sql: withoutSkipped(options.sql, base, skipped) }, base).prepare(),
  };
  return Object.assign(server, { live });
}
