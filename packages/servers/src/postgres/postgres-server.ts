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
 * The real PostgreSQL 15 to 18, on virtual time. Port 5432. The user `postgres` connects without a password. It must be
 * installed, and runs only on Linux. A crash loses its unsynced writes, and it recovers from its log.
 *
 * Throws ScenarioError if an option is invalid. A missing server or a failing migration is an error of the first run.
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
  const [base, locate] = [baseDirectoryOf(postgresServer), rememberCaller(postgresServer)];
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
