import { ContractError } from '@barksim/sim-core';
import type { NodeProcess } from '@barksim/services/internal';
import * as s from '@barksim/sim-core/schema';
import { SQL_OPTIONS } from '../images/database-options.ts';
import { defineServer } from '../process/define-server.ts';
import { databaseServer } from '../sessions/database-server.ts';
import { SQL } from '../sessions/sql/sql-checks.ts';
import { SqlProtocol } from '../sessions/sql/sql-protocol.ts';
import { settingsExcept, versionOf } from '../supervised/server-options.ts';
import { POSTGRES_DIALECT } from './dialect.ts';
import { FIXED_SETTINGS, keepAliveMillisOf, POSTGRES } from './launch.ts';
import { DEFAULTS, type PostgresOptions } from './options.ts';
import { describeReplicatedPostgres, REPLICATED_POSTGRES, ReplicatedPostgresProtocol } from './replication.ts';
import { describePostgres } from './setup.ts';

const OPTIONS = s.object<PostgresOptions>({
  ...SQL_OPTIONS,
  version: versionOf(POSTGRES),
  settings: settingsExcept(FIXED_SETTINGS, '{ max_connections: 20 }'),
  schema: s.nonBlank('a name'),
  tls: s.trueOrFalse,
  replication: s.trueOrFalse,
});

/**
 * Runs a real PostgreSQL server (15 to 18) on virtual time, on port 5432 by default. The `postgres` user can connect
 * without a password. After a crash, the server loses its unsynced writes and recovers from its write-ahead log.
 * Requires Linux with PostgreSQL installed.
 *
 * Throws ScenarioError if an option is invalid. A missing server or a failing migration is reported on the first run.
 *
 * @example
 * import { postgresServer } from 'barksim/servers';
 *
 * const db = postgresServer({
 *   sql: 'db/schema.sql',
 *   always: { 'no account is overdrawn': 'select * from account where balance < 0' },
 * });
 */
export function postgresServer(options: PostgresOptions = {}): NodeProcess {
  return defineServer(postgresServer, (caller) => {
    s.checkOptions(options, OPTIONS, 'postgresServer()');
    const { settings, replication } = options;
    if (settings?.['synchronous_standby_names'] && !replication)
      throw new ContractError('commits would wait for `synchronous_standby_names`: expected `replication: true` too');
    const Protocol = replication ? ReplicatedPostgresProtocol : SqlProtocol;
    const server = databaseServer(options, caller, {
      kind: 'postgres',
      defaults: DEFAULTS,
      keepAliveMillis: keepAliveMillisOf(settings),
      offersTls: options.tls,
      language: SQL,
      describe: replication ? describeReplicatedPostgres : describePostgres,
      createProtocol: (checked, ...boot) => new Protocol({ ...checked, dialect: POSTGRES_DIALECT }, ...boot),
    });
    return Object.assign(server, replication ? REPLICATED_POSTGRES : {});
  });
}
