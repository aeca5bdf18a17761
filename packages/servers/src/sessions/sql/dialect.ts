/** The differences between SQL servers while a run goes on. Sessions are identified by their `pid`. */
import type { IdVariant } from '@barksim/services/internal';
import type { Micros } from '@barksim/sim-core';
import type { ConversationEvents, SqlBatch, SqlConversation, SqlError, SqlStatement } from '@barksim/wire';
import type { Protocol } from '../../relay/protocol.ts';
import type { ServerLink } from '../../supervised/server-link.ts';
import type { Transaction } from '../client-session.ts';
import type { ErrorCause } from '../query-checks.ts';

/** The monitor, as a dialect needs it. */
export interface Asker {
  /** Returns undefined if the server cannot reply at once: it is starting, or a client has locked a whole table. */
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
  /** Changes the logins on one connection. */
  createLoginFilter?(): LoginFilter;
  /** Whether the boot has ended. Default: when the server listens. */
  isReady?(monitor: Asker): boolean;
  /** Returns the requests that open the session of the monitor. It must be read-only, and must not hold up clients. */
  encodeLogin(database: string, conversation: Conversation): string[];
  encodeQuery(sql: string): string;
  /** The bytes that a new connection gets from a server without a free slot. */
  readonly refusal: string;
  terminateSession(session: { connection: number; pid: number | undefined }, link: ServerLink, monitor: Asker): void;

  /** A query that needs no lock may still wait this long, for the syncs of other threads. Default: 0. */
  readonly patienceMicros?: Micros;
  readonly deadlockCode: string;
  /** The option of the server that creates what a login misses, by the code of its error. */
  readonly loginOptions: Readonly<Record<string, 'user' | 'database'>>;
  /** Classifies the error of a check. */
  causeOf(error: SqlError): ErrorCause;

  /** Gives `findWaits` a monitor of its own in this database, so that a late reply holds up no check. */
  readonly databaseOfWaits?: string;
  /** `waiting` are those of `all` sessions that run a statement. Returns undefined if the last result still counts. */
  findWaits(monitor: Asker, waiting: readonly SessionState[], all: readonly SessionState[]): LockWait[] | undefined;
  /** Returns a name for each advisory lock that the statement may take beyond the end of its transaction. */
  locksNamedBy(statement: SqlStatement): readonly string[];
  /** Returns the advisory locks that are held, or undefined without a reply. `names` are those of `locksNamedBy`. */
  findLocks(monitor: Asker, names: readonly string[]): AdvisoryLock[] | undefined;

  /** Selects a row for each table: its name, the query for its rows, and its key. */
  readonly listTables: string;
  /**
   * Selects the columns with generated ids, and their foreign keys. A row has the table's key, the column, the table that
   * owns the ids, and 1 if their generator is in use and not shifted.
   */
  readonly listIdColumns: string;
  /** Gives each generator of ids its own range of `IDS_PER_RANGE` ids. */
  shiftIds(monitor: Asker, variant: IdVariant): void;
}
