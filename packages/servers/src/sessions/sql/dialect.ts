/** Abstracts over the differences between PostgreSQL and MySQL. Sessions are identified by their `pid`. */
import type { IdVariant } from '@barksim/services/internal';
import type { Micros } from '@barksim/sim-core';
import type { ConversationEvents, SqlBatch, SqlConversation, SqlError, SqlStatement } from '@barksim/wire';
import type { Protocol } from '../../relay/protocol.ts';
import type { ServerLink, Tap } from '../../supervised/server-link.ts';
import type { Transaction } from '../client-session.ts';
import type { ErrorCause } from '../query-checks.ts';

/** Runs queries on barksim's own database connection. */
export interface Asker {
  /** Runs a query. Returns undefined if there is no immediate reply, for example because a table is locked. */
  ask(sql: string): SqlBatch | undefined;
}

export interface SessionState {
  readonly pid: number | undefined;
  readonly running: SqlBatch | undefined;
  readonly transaction: Transaction | undefined;
}

export interface LockWait {
  readonly waiter: number;
  readonly holder: number;
}

export interface AdvisoryLock {
  readonly key: string;
  readonly holder: number;
}

export interface Dialect<Conversation extends SqlConversation = SqlConversation> extends Pick<
  Protocol,
  'stopSignal' | 'waitsForClient' | 'headStartMicros'
> {
  follow(events: ConversationEvents): Conversation;
  /** Creates a filter that rewrites one connection's login messages, so that any password is accepted. */
  createLoginFilter?(): Pick<Tap, 'adaptInput' | 'adaptOutput'>;
  /** Whether the server has finished booting. By default, it is ready as soon as it listens. */
  isReady?(monitor: Asker): boolean;
  /** Returns the messages that log in barksim's own session, which must be read-only and never block clients. */
  encodeLogin(database: string, conversation: Conversation): string[];
  encodeQuery(sql: string): string;
  /** The bytes sent to a new client when the server is at its connection limit. */
  readonly refusal: string;
  terminateSession(session: { connection: number; pid: number | undefined }, link: ServerLink, monitor: Asker): void;

  /** How long barksim waits for its own queries, which other threads' disk syncs can delay. Default: 0. */
  readonly replyTimeoutMicros?: Micros;
  readonly deadlockCode: string;
  /** Maps login error codes to the option that would create the missing user or database. */
  readonly loginOptions: Readonly<Record<string, 'user' | 'database'>>;
  causeOf(error: SqlError): ErrorCause;

  /** Gives `findWaits` its own connection to this database, so that a late reply doesn't delay the checks. */
  readonly waitMonitorDatabase?: string;
  /** Returns which `waiting` sessions are blocked by which lock holders, or undefined if the server doesn't reply. */
  findWaits(monitor: Asker, waiting: readonly SessionState[], all: readonly SessionState[]): LockWait[] | undefined;
  /** Returns a name for each session-level advisory lock that the statement may take. */
  locksNamedBy(statement: SqlStatement): readonly string[];
  /** Returns the held advisory locks, or undefined if there is no reply. `names` come from `locksNamedBy`. */
  findLocks(monitor: Asker, names: readonly string[]): AdvisoryLock[] | undefined;

  /** SQL that returns one row per table: its name, a query for its rows, and an identifier such as its OID. */
  readonly listTables: string;
  /**
   * SQL that lists the columns with generated ids and the foreign keys to them. Each row holds the table's identifier
   * from `listTables`, the column, the table that generates the ids, and 1 if `shiftIds` hasn't moved those ids.
   */
  readonly listIdColumns: string;
  /** Gives each sequence or auto-increment column its own range of ids, so that ids are unique across tables. */
  shiftIds(monitor: Asker, variant: IdVariant): void;
}
