/** The work of an SQL server for its clients, as plain data. The server adds it to the trace, and stories read it there. */
import { describeRows, type FirstRows } from '../sql/statement-text.ts';
import type { TableAccess } from '../sql/table-access.ts';

/** The session of a client. */
export interface SqlSession {
  /** The name of the client's node. */
  readonly client: string;
  /** The number of its explicit transaction. It counts the transactions of all clients of the server, from 1. */
  readonly transaction?: number;
}

/** The statements that a client has sent together. */
export interface SentBatch {
  /** As in the `Call` of each statement. */
  readonly id: string;
  /** The statements with their values. */
  readonly sql: string;
}

/** The server has executed a batch. */
export interface StatementFact {
  readonly type: 'statement';
  readonly session: SqlSession;
  readonly batch: SentBatch;
  /** The rows, their number, or an error. Empty if there is nothing to tell. */
  readonly result: string;
  /** The rows that `result` shows, with all their columns. */
  readonly returned?: FirstRows;
  /** Of the statements that have a table. */
  readonly accesses: readonly TableAccess[];
  readonly isFailed: boolean;
  /** False for a `BEGIN`, a `COMMIT` that succeeds, and a `SELECT` without rows. */
  readonly hasEffect: boolean;
  /** In whole milliseconds. */
  readonly tookMicros: number;
}

export interface LockHolder extends SqlSession {
  /** The running statements, if no transaction identifies the session. */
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
  /** The server has crashed during a transaction. `batch` has got no reply. */
  | { readonly type: 'session-lost'; readonly session: SqlSession; readonly batch?: SentBatch };

/** A fact of a violation: it names this session. */
export interface SessionSubject extends SqlSession {
  readonly type: 'session';
}

/** Such as `transaction 7 of app1`, or `app1` outside of an explicit transaction. */
export function nameSession({ client, transaction }: SqlSession): string {
  return transaction === undefined ? client : `transaction ${transaction} of ${client}`;
}

/**
 * Such as `transaction 7 of app1: update account set balance = 101 -> 1 row`. Leaves out how long it has taken. Long rows
 * show the `wantedColumns`.
 */
export function describeSessionFact(fact: SessionFact, wantedColumns?: readonly string[]): string {
  const name = nameSession(fact.session);
  switch (fact.type) {
    case 'statement': {
      const result = fact.returned === undefined ? fact.result : describeRows(fact.returned, wantedColumns);
      return `${name}: ${fact.batch.sql}${result === '' ? '' : ` -> ${result}`}`;
    }
    case 'lock-wait':
      return `${name} waits for a lock of ${[...new Set(fact.holders.map(nameHolder))].join(' and ')}: ${fact.batch.sql}`;
    case 'session-end': {
      const reason = fact.error === undefined ? '' : ` with ${fact.error}`;
      return `the session of ${name} ends${reason}${fact.session.transaction === undefined ? '' : ', and rolls back'}`;
    }
    case 'session-lost':
      if (fact.batch === undefined) return `${name} was open at the crash, and is rolled back`;
      return `${name} got no reply before the crash: ${fact.batch.sql}`;
  }
}

function nameHolder(holder: LockHolder): string {
  return nameSession(holder) + (holder.sql === undefined ? '' : ` (which runs \`${holder.sql}\`)`);
}
