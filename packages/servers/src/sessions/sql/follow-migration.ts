/** Follows the statements of a migration command, to explain why it has failed. */
import type { SqlBatch, SqlError } from '@barksim/wire';
import type { MigrationProtocol } from '../../images/migration-protocol.ts';
import type { Dialect } from './dialect.ts';
import { adviseOnLogin, describeBatch } from './sql-client-session.ts';

/** `adviseOn` returns a sentence with a leading space, for an error that an option of the server can prevent. */
export function followMigration(
  dialect: Dialect,
  adviseOn: (error: SqlError) => string | undefined,
): MigrationProtocol['follow'] {
  // Some tools fail without printing the error of the server.
  const explainFailure = (batch: SqlBatch, output: string): string =>
    adviseOn(batch.error!) ??
    (output.includes(batch.error!.message) ? '' : ` The last statement that has failed: ${describeBatch(batch)}.`);
  return (onReply) => {
    const onBatch = (batch: SqlBatch): void => onReply(batch.error && ((output) => explainFailure(batch, output)));
    const conversation = dialect.follow({ onBatch });
    const login = dialect.createLoginFilter?.();
    return {
      adaptInput: (bytes) => login?.filter(bytes) ?? bytes,
      adaptOutput: (bytes) => login?.filterReply(bytes) ?? bytes,
      fromClient: (bytes) => conversation.fromClient(bytes),
      fromServer: (bytes) => conversation.fromServer(bytes),
      onClose() {
        // After a fatal error, the server does not end the batch.
        const error = conversation.pending[0]?.error;
        const advice = error && adviseOnLogin(error, conversation, dialect);
        if (advice === undefined) conversation.pending.forEach(onBatch);
        else onReply(() => ` ${advice}.`);
      },
      describeRunning: () => conversation.pending[0] && describeBatch({ ...conversation.pending[0], results: [] }),
    };
  };
}
