/** The entry point for building the data directory that PostgreSQL starts each run with. */
import type { SqlError } from '@barksim/wire';
import { buildImage, type MigrationProtocol } from '../images/migration.ts';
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
    return ' To create a dump without roles, use `pg_dump --no-owner --no-privileges`.';
  if (message.startsWith('unrecognized configuration')) return ' It may need a newer server: set the `version` option.';
  return undefined;
}

export default (): Promise<void> => buildImage(POSTGRES_MIGRATION);
