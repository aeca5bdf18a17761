/** Follows the statements of a migration command, to explain why it has failed. */
import type { SqlError } from '@barksim/wire';
import type { MigrationProtocol } from '../images/migration-protocol.ts';
import { offerLiveTls } from '../live/live-tls.ts';
import { followMigration } from '../sessions/sql/follow-migration.ts';
import { POSTGRES_DIALECT } from './dialect.ts';

export const POSTGRES_MIGRATION: MigrationProtocol = {
  follow: followMigration(POSTGRES_DIALECT, adviseOn),
  decrypt: offerLiveTls,
  stopSignal: 'SIGINT',
};

function adviseOn({ message }: SqlError): string | undefined {
  if (/^role .* does not exist/.test(message))
    return ' A dump needs no roles with `pg_dump --no-owner --no-privileges`.';
  if (message.startsWith('unrecognized configuration'))
    return ' It may be for a newer server: set the option `version`.';
  return undefined;
}
