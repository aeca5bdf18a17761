/** Tracks a migration's SQL statements in order to explain failures. */
import type { SqlBatch, SqlError } from '@barksim/wire';
import type { MigrationProtocol } from '../../images/migration.ts';
import type { Dialect } from './dialect.ts';
import { adviseOnLogin, describeBatch, tapOf } from './sql-client-session.ts';

/** Watches a migration's connections for SQL errors. `adviseOn` returns any known fix, with a leading space. */
export function followMigration(
  dialect: Dialect,
  adviseOn: (error: SqlError) => string | undefined,
): MigrationProtocol['follow'] {
  // Some tools fail without printing the server's error.
  const explainFailure = (batch: SqlBatch, output: string): string =>
    adviseOn(batch.error!) ??
    (output.includes(batch.error!.message) ? '' : ` The last statement that failed: ${describeBatch(batch)}.`);
  return (onReply) => {
    const onBatch = (batch: SqlBatch): void => onReply(batch.error && ((output) => explainFailure(batch, output)));
    const conversation = dialect.follow({ onBatch });
    return {
      ...tapOf(conversation, dialect),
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
