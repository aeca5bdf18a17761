/** Plain-data records of a SQL server's activity. The server adds them to the trace for use in failure reports. */
import { describeRows, type FirstRows } from '../sql/statement-text.ts';
import type { TableAccess } from '../sql/table-access.ts';

export interface SqlSession {
  /** The name of the client's node. */
  readonly client: string;
  /** The current explicit transaction. Transactions are numbered from 1 across all of the server's clients. */
  readonly transaction?: number;
}

/** A group of statements that a client sent together. */
export interface SentBatch {
  /** The batch's id. The client's `Call` for each statement has the same value in its `batch` field. */
  readonly id: string;
  /** The SQL text, with parameter values filled in. */
  readonly sql: string;
}

/** Records that the server executed a batch. */
export interface StatementFact {
  readonly type: 'statement';
  readonly session: SqlSession;
  readonly batch: SentBatch;
  /** The returned rows, a row count or an error. Empty if there is nothing to report. */
  readonly result: string;
  /** The rows that `result` shows, with all their columns. */
  readonly returned?: FirstRows;
  /** One entry for each statement that touches a table. */
  readonly accesses: readonly TableAccess[];
  readonly isFailed: boolean;
  /** The duration in microseconds, with millisecond precision. */
  readonly tookMicros: number;
}

export interface LockHolder extends SqlSession {
  /** The SQL being executed. Set only if there is no transaction number to identify the session by. */
  readonly sql?: string;
}

export type SessionFact =
  | StatementFact
  | {
      readonly type: 'lock-wait';
      readonly session: SqlSession;
      readonly batch: SentBatch;
      readonly holders: readonly LockHolder[];
    }
  | { readonly type: 'session-end'; readonly session: SqlSession; readonly error?: string }
  /** The server crashed during a transaction. `batch` holds any statements that it hadn't answered yet. */
  | { readonly type: 'session-lost'; readonly session: SqlSession; readonly batch?: SentBatch };

/** Links a violation to a database session. */
export interface SessionSubject extends SqlSession {
  readonly type: 'session';
}

/** Returns a session's display name: the client's name, plus the transaction number if there is one. */
export function nameSession({ client, transaction }: SqlSession): string {
  return transaction === undefined ? client : `transaction ${transaction} from ${client}`;
}

/** Formats a database event as one line of a report. Wide rows are narrowed to `wantedColumns`. */
export function describeSessionFact(fact: SessionFact, wantedColumns?: readonly string[]): string {
  const name = nameSession(fact.session);
  switch (fact.type) {
    case 'statement': {
      const result = fact.returned === undefined ? fact.result : describeRows(fact.returned, wantedColumns);
      return `${name}: ${fact.batch.sql}${result === '' ? '' : ` -> ${result}`}`;
    }
    case 'lock-wait': {
      const holders = [...new Set(fact.holders.map(nameHolder))].join(' and ');
      return `${name} waits for a lock held by ${holders}: ${fact.batch.sql}`;
    }
    case 'session-end': {
      const reason = fact.error === undefined ? '' : ` with ${fact.error}`;
      if (fact.session.transaction === undefined) return `${name}'s session ends${reason}`;
      return `${name} rolls back because its session ends${reason}`;
    }
    case 'session-lost':
      if (fact.batch === undefined) return `${name} is rolled back because it was still open at the crash`;
      return `${name} got no reply before the crash: ${fact.batch.sql}`;
  }
}

function nameHolder(holder: LockHolder): string {
  return nameSession(holder) + (holder.sql === undefined ? '' : ` (running \`${holder.sql}\`)`);
}
