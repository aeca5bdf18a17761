/** A connection to an SQL server, as statements and results. Each protocol has a class that reads its bytes. */
import type { SqlError, SqlResult, SqlStatement } from '../sql/statement.ts';

/** The statements up to the point at which the server is ready again. */
export interface SqlBatch {
  /** Identifies it among those of a server's life. Client and server get the same id. */
  readonly id: string;
  /** Empty for the login. */
  readonly statements: SqlStatement[];
  /** In the order of the statements. */
  readonly results: SqlResult[];
  /** The server skips all statements after an error. */
  error?: SqlError;
}

/** `failed`: the transaction has had an error, and can only roll back. */
export type TransactionStatus = 'idle' | 'open' | 'failed';

export interface ConversationEvents {
  onLogin?(batch: SqlBatch): void;
  /** The client has sent a step before a login or a statement. `name` is for the kind of its call. */
  onPreparation?(name: 'login' | 'PREPARE', title: string): void;
  onStatement?(statement: SqlStatement, batch: SqlBatch): void;
  /** The server has ended a batch. `status` of the conversation is the one after it. */
  onBatch?(batch: SqlBatch): void;
  onNotification?(channel: string, payload: string): void;
  /** A statement or a row has this value for a column with a secret name. */
  onSecret?(value: string): void;
}

export interface SqlConversation {
  readonly status: TransactionStatus;
  /** Whether a statement outside of a transaction commits by itself. Otherwise it begins a transaction. */
  readonly isAutocommit: boolean;
  /** The server's number for the session. Undefined until the server has told it. */
  readonly pid: number | undefined;
  /** That of the first login. */
  readonly user: string | undefined;
  readonly database: string | undefined;
  /** The batches that the server has not ended, oldest first. */
  readonly pending: readonly SqlBatch[];
  /** Whether the server waits for the client. */
  readonly isClientsTurn: boolean;
  fromClient(bytes: string): void;
  fromServer(bytes: string): void;
}
