/** Follows the statements of a migration command, to explain why it has failed. */
import { PostgresConversation, type SqlBatch } from '@barksim/wire/postgres';
import type { MigrationProtocol } from '../database/migration-protocol.ts';
import { describeBatch } from './client-session.ts';

/** The option that creates what a login misses, by the code of its error. */
const MISSING: Readonly<Record<string, string>> = { '28000': 'user', '3D000': 'database' };

export const POSTGRES_MIGRATION: MigrationProtocol = {
  follow(onReply) {
    const onBatch = (batch: SqlBatch): void => onReply(batch.error && ((output) => explainFailure(batch, output)));
    const conversation = new PostgresConversation({ onBatch });
    return {
      fromClient: (bytes) => conversation.fromClient(bytes),
      fromServer: (bytes) => conversation.fromServer(bytes),
      // After a fatal error, the server does not end the batch.
      onClose: () => conversation.pending.forEach(onBatch),
      describeRunning: () => conversation.pending[0] && describeBatch({ ...conversation.pending[0], results: [] }),
    };
  },
  stopSignal: 'SIGINT',
};

/** Some tools fail without printing the error of the server. */
function explainFailure(batch: SqlBatch, output: string): string {
  const { code, message } = batch.error!;
  if (code in MISSING) return ` The ${message}: name it in the option \`${MISSING[code]}\` of postgresServer().`;
  if (/^role .* does not exist/.test(message))
    return ' A dump needs no roles with `pg_dump --no-owner --no-privileges`.';
  if (message.startsWith('unrecognized configuration'))
    return ' It may be for a newer server: set the option `version`.';
  return output.includes(message) ? '' : ` The last statement that has failed: ${describeBatch(batch)}.`;
}
