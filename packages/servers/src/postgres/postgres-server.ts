import { checkArguments, rememberCaller } from '@barksim/sim-core';
import { baseDirectoryOf } from '@barksim/processes';
import type { NodeProcess } from '@barksim/services/internal';
import { findDatabaseFiles } from '../images/database-options.ts';
import { withoutSkipped, type LiveSetup } from '../live/live-setup.ts';
import { checkInstallationOptions } from '../supervised/installation.ts';
import { SqlProtocol } from '../sessions/sql/sql-protocol.ts';
import { sqlServer } from '../sessions/sql/sql-server.ts';
import { POSTGRES_DIALECT } from './dialect.ts';
import { checkSettings, keepAliveMillisOf, POSTGRES } from './launch.ts';
import { checkPostgresOptions, type PostgresOptions } from './options.ts';
import { describeReplicatedPostgres, REPLICATED_POSTGRES, ReplicatedPostgresProtocol } from './replication.ts';
import { describePostgres } from './setup.ts';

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
  const base = baseDirectoryOf(postgresServer);
  const locate = rememberCaller(postgresServer);
  checkArguments(locate, () => {
    checkPostgresOptions(options);
    checkInstallationOptions(POSTGRES, options);
    checkSettings(options.settings);
    findDatabaseFiles(options, base);
  });
  const { port = 5432, failures = {}, database = 'postgres', always, eventually } = options;
  const [describe, Protocol] = options.replication
    ? [describeReplicatedPostgres, ReplicatedPostgresProtocol]
    : [describePostgres, SqlProtocol];
  const server = sqlServer({
    dialect: POSTGRES_DIALECT,
    Protocol,
    listening: { port, failures, keepAliveMillis: keepAliveMillisOf(options.settings), offersTls: options.tls },
    describe: () => describe(options, base),
    checks: { database, always, eventually, locate },
  });
  const live: LiveSetup = {
    kind: 'postgres',
    port,
    database,
    prepare: (skipped) =>
      describePostgres({ ...options, sql: withoutSkipped(options.sql, base, skipped) }, base).prepare(),
  };
  return Object.assign(server, { live }, options.replication ? REPLICATED_POSTGRES : {});
}
