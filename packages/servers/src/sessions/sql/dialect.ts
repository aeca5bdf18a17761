/** The run-time differences between SQL servers. Sessions are identified by their `pid`. */
import type { IdVariant } from '@barksim/services/internal';
import type { Micros } from '@barksim/sim-core';
import type { ConversationEvents, SqlBatch, SqlConversation, SqlError, SqlStatement } from '@barksim/wire';
import type { Protocol } from '../../relay/protocol.ts';
import type { ServerLink } from '../../supervised/server-link.ts';
import type { Transaction } from '../client-session.ts';
import type { ErrorCause } from '../query-checks.ts';

/** The query interface that a dialect needs from barksim's monitoring session. */
export interface Asker {
  /** Runs a query. Returns undefined if there is no immediate reply, for example because a table is locked. */
  ask(sql: string): SqlBatch | undefined;
}

export interface LoginFilter {
  /** Returns the bytes for the server. */
  filter(bytes: string): string;
  /** Returns the bytes for the client. */
  filterReply(bytes: string): string;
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
  /** Creates a filter that rewrites the logins on one connection. */
  createLoginFilter?(): LoginFilter;
  /** Whether the server has finished booting. By default, it is ready as soon as it listens. */
  isReady?(monitor: Asker): boolean;
  /** Returns the requests that open the monitor's session, which must be read-only and never block clients. */
  encodeLogin(database: string, conversation: Conversation): string[];
  encodeQuery(sql: string): string;
  /** The bytes sent to a new client when the server is at its connection limit. */
  readonly refusal: string;
  terminateSession(session: { connection: number; pid: number | undefined }, link: ServerLink, monitor: Asker): void;

  /** How long a query that needs no locks may still have to wait for other threads' syncs. Default: 0. */
  readonly replyTimeoutMicros?: Micros;
  readonly deadlockCode: string;
  /** Maps login error codes to the option that would create the missing user or database. */
  readonly loginOptions: Readonly<Record<string, 'user' | 'database'>>;
  /** Classifies an error from a check's query. */
  causeOf(error: SqlError): ErrorCause;

  /** Gives `findWaits` its own connection to this database, so that a late reply doesn't delay the checks. */
  readonly waitMonitorDatabase?: string;
  /** Returns the lock waits, or undefined to keep the last result. `waiting` lists sessions that may be blocked. */
  findWaits(monitor: Asker, waiting: readonly SessionState[], all: readonly SessionState[]): LockWait[] | undefined;
  /** Returns a name for each session-level advisory lock that the statement may take. */
  locksNamedBy(statement: SqlStatement): readonly string[];
  /** Returns the held advisory locks, or undefined if there is no reply. `names` come from `locksNamedBy`. */
  findLocks(monitor: Asker, names: readonly string[]): AdvisoryLock[] | undefined;

  /** Selects a row for each table: its name, the query for its rows, and its key. */
  readonly listTables: string;
  /**
   * Selects the columns with generated ids, and the foreign keys that reference them. Each row contains the table's
   * key, the column, the table that owns the ids, and 1 if the id generator is in use but `shiftIds` hasn't moved it to
   * its own range.
   */
  readonly listIdColumns: string;
  /** Gives each id generator its own range of `IDS_PER_RANGE` ids. */
  shiftIds(monitor: Asker, variant: IdVariant): void;
}
