/** Models a SQL connection as a sequence of statements and results. Each SQL protocol implements this interface. */
import type { SqlError, SqlResult, SqlStatement } from '../sql/statement.ts';

/** A group of statements that the server processes before it reports that it is ready again. */
export interface SqlBatch {
  /** An id that is unique until the server restarts. The client and server sides compute the same id. */
  readonly id: string;
  /** The batch's statements. A login is a batch with no statements. */
  readonly statements: SqlStatement[];
  /** The results, in statement order. */
  readonly results: SqlResult[];
  /** The error, if any. The server skips the rest of the batch after an error. */
  error?: SqlError;
}

/** A session's transaction state. A `failed` transaction hit an error and can only be rolled back. */
export type TransactionStatus = 'idle' | 'open' | 'failed';

export interface ConversationEvents {
  onLogin?(batch: SqlBatch): void;
  /**
   * Called with `PREPARE` when the client prepares a statement, and with `login` when it negotiates encryption or
   * cancels a statement.
   */
  onPreparation?(name: 'login' | 'PREPARE', title: string): void;
  onStatement?(statement: SqlStatement, batch: SqlBatch): void;
  /** Called when the server finishes a batch, after the conversation's `status` has been updated. */
  onBatch?(batch: SqlBatch): void;
  onNotification?(channel: string, payload: string): void;
  /** Called with the value of each sensitive column, such as `password`, in a statement or row. */
  onSecret?(value: string): void;
}

export interface SqlConversation {
  readonly status: TransactionStatus;
  /** Whether a statement outside a transaction commits automatically, rather than starting a transaction. */
  readonly isAutocommit: boolean;
  /** The server's id for the session, or undefined until the server has sent it. */
  readonly pid: number | undefined;
  /** The user name from the first login. */
  readonly user: string | undefined;
  readonly database: string | undefined;
  /** The batches that the server hasn't finished, oldest first. */
  readonly pending: readonly SqlBatch[];
  readonly isClientsTurn: boolean;
  fromClient(bytes: string): void;
  fromServer(bytes: string): void;
}
