/** Follows the session of one client, and tells its statements by transaction. */
import { formatDuration, MILLISECOND, type Micros } from '@barksim/sim-core';
import type { DeviceHost } from '@barksim/services/internal';
import {
  accessOf,
  describeResult,
  describeSqlError,
  describeSessionFact,
  describeStatement,
  firstRowsOf,
  nameSession,
  readsCatalog,
  type LockHolder,
  type SentBatch,
  type SessionFact,
  type SessionSubject,
  type SqlSession,
  type StatementFact,
} from '@barksim/wire';
import { PostgresConversation, type SqlBatch } from '@barksim/wire/postgres';
import type { Session } from '../real/relay.ts';

/** A statement outside of BEGIN and COMMIT is a transaction of its own. */
export interface Transaction {
  /** Counts the transactions of all clients in the run, from 1. Not the id that PostgreSQL gives it. */
  readonly number: number;
  /** On the monotonic clock of the server. */
  readonly startedAtMicros: Micros;
  /** Whether it has more than one batch. */
  isExplicit: boolean;
  hasWrites: boolean;
  lastBatch: SqlBatch;
  /** The explicit transactions that have committed writes since it began. */
  readonly overlapping: SqlSession[];
}

/** How a transaction has ended, for the violation that follows. */
export interface TransactionEnd {
  /** Such as `transaction 7 of app1 commits`. */
  readonly text: string;
  readonly about: readonly SessionSubject[];
}

export interface SessionEvents {
  nextTransactionNumber(): number;
  onStatement(text: string, database: string): void;
  /** The session still has the transaction and the blockers of the batch. */
  onBatch(session: ClientSession, batch: SqlBatch): void;
  /** Only for explicit transactions. */
  onCommitOfWrites(session: SqlSession): void;
  onTransactionEnd(describe: () => TransactionEnd): void;
  onClose(session: ClientSession): void;
}

const MAX_OVERLAPPING = 2;

export class ClientSession implements Session {
  /** The name of the client's node. */
  readonly client: string;
  /** Undefined while the session is idle. */
  transaction: Transaction | undefined = undefined;
  /** The sessions whose locks the current batch waits for. */
  blockers: readonly ClientSession[] = [];
  /** The batches that have ended since the last `tellBatches`. Those of a lower rank have ended earlier. */
  readonly untold: { readonly rank: number; readonly fact: () => SessionFact; readonly isDetail: boolean }[] = [];
  readonly #host: DeviceHost;
  readonly #events: SessionEvents;
  readonly #arrivalMicros = new WeakMap<SqlBatch, Micros>();
  readonly #conversation = new PostgresConversation({
    onStatement: ({ text }, batch) => this.#onStatement(text, batch),
    onBatch: (batch) => this.#onBatch(batch),
    // The packet with a row is traced before the client reads it.
    onSecret: (value) => this.#host.probe.noteSecret(value),
  });

  constructor(client: string, host: DeviceHost, events: SessionEvents) {
    this.client = client;
    this.#host = host;
    this.#events = events;
  }

  get pid(): number | undefined {
    return this.#conversation.pid;
  }

  /** The batch that the server is working on. */
  get running(): SqlBatch | undefined {
    const [batch] = this.#conversation.pending;
    return batch !== undefined && batch.statements.length > 0 ? batch : undefined;
  }

  get subject(): SqlSession {
    const { client, transaction } = this;
    return transaction?.isExplicit === true ? { client, transaction: transaction.number } : { client };
  }

  get asHolder(): LockHolder {
    const { subject, running } = this;
    return running === undefined || subject.transaction !== undefined ? subject : { ...subject, sql: sqlOf(running) };
  }

  onInput(bytes: string): void {
    this.#conversation.fromClient(bytes);
  }

  onData(bytes: string): void {
    this.#conversation.fromServer(bytes);
  }

  tellBatches(): void {
    for (const { fact, isDetail } of this.untold.splice(0)) tell(this.#host, fact, isDetail);
  }

  onClose(): void {
    this.tellBatches();
    const { subject: session, transaction } = this;
    const error = this.#conversation.pending[0]?.error;
    const fact = (): SessionFact => ({
      type: 'session-end',
      session,
      ...(error && { error: describeSqlError(error) }),
    });
    if (transaction !== undefined || error !== undefined) tell(this.#host, fact);
    this.#events.onClose(this);
    this.#events.onTransactionEnd(() => describeEnd(fact()));
  }

  /** Tells what the server was doing for this session when it crashed. `host` is that of its next life. */
  tellCrash(host: DeviceHost): void {
    const { subject: session, transaction, running } = this;
    if (running !== undefined || transaction !== undefined)
      tell(host, () => ({ type: 'session-lost', session, ...(running && { batch: asSent(running) }) }));
  }

  /** Tells that the running batch has begun to wait for these sessions. */
  tellWait(blockers: readonly ClientSession[]): void {
    const { subject: session, running } = this;
    if (running === undefined) return;
    tell(this.#host, () => ({
      type: 'lock-wait',
      session,
      batch: asSent(running),
      holders: blockers.map(({ asHolder }) => asHolder),
    }));
  }

  #onStatement(text: string, batch: SqlBatch): void {
    this.#events.onStatement(text, this.#conversation.database!);
    if (!this.#arrivalMicros.has(batch)) this.#arrivalMicros.set(batch, this.#host.monotonicMicros());
    this.transaction ??= this.#begin(batch);
  }

  #begin(batch: SqlBatch): Transaction {
    const [number, startedAtMicros] = [this.#events.nextTransactionNumber(), this.#host.monotonicMicros()];
    return { number, startedAtMicros, isExplicit: false, hasWrites: false, lastBatch: batch, overlapping: [] };
  }

  #onBatch(batch: SqlBatch): void {
    if (batch.statements.length > 0 && this.transaction !== undefined) this.#events.onBatch(this, batch);
    const hasWaited = this.blockers.length > 0;
    this.blockers = [];
    if (batch.statements.length === 0) return;
    const isOver = this.#conversation.status === 'idle';
    const transaction = (this.transaction ??= this.#begin(batch));
    transaction.lastBatch = batch;
    transaction.isExplicit ||= !isOver;
    transaction.hasWrites ||= batch.statements.some(({ kind }) => kind.isWrite);
    const { subject: session } = this;
    const nowMicros = this.#host.monotonicMicros();
    const tookMicros = nowMicros - (this.#arrivalMicros.get(batch) ?? nowMicros);
    const fact = (): StatementFact => factOfBatch(session, batch, tookMicros);
    // One end can unblock other sessions at the same instant. The replies arrive in the order of the connections.
    const freesLocks = isOver || batch.error !== undefined;
    this.untold.push({
      rank: !hasWaited ? 0 : freesLocks ? 1 : 2,
      fact,
      isDetail: isSessionSetup(batch),
    });
    if (!isOver) return;
    this.transaction = this.running && this.#begin(this.running);
    const isCommit = transaction.isExplicit && batch.error === undefined && batch.results.at(-1)?.tag === 'COMMIT';
    if (isCommit && transaction.hasWrites) this.#events.onCommitOfWrites(session);
    this.#events.onTransactionEnd(() => (isCommit ? describeCommit(session, transaction) : describeEnd(fact())));
  }
}

function tell({ probe }: DeviceHost, fact: () => SessionFact, isDetail = false): void {
  probe.tell(fact, describeWithTime, isDetail);
}

function describeWithTime(fact: SessionFact): string {
  const isSlow = fact.type === 'statement' && fact.tookMicros > 0;
  return describeSessionFact(fact) + (isSlow ? ` [after ${formatDuration(fact.tookMicros)}]` : '');
}

/** Returns the `about` of a violation that names these sessions. */
export function aboutSessions(sessions: readonly SqlSession[]): SessionSubject[] {
  return sessions.map((session) => ({ type: 'session', ...session }));
}

function describeEnd(fact: SessionFact): TransactionEnd {
  return { text: describeSessionFact(fact), about: aboutSessions([fact.session]) };
}

/** A race needs two transactions. The story of a violation tells those that it is about. */
function describeCommit(session: SqlSession, { overlapping }: Transaction): TransactionEnd {
  const others = overlapping.slice(-MAX_OVERLAPPING);
  const overlap = others.length === 0 ? '' : `; it overlaps with ${others.map(nameSession).join(' and ')}`;
  return { text: `${nameSession(session)} commits${overlap}`, about: aboutSessions([session, ...others]) };
}

function factOfBatch(session: SqlSession, batch: SqlBatch, tookMicros: Micros): StatementFact {
  const { statements, results, error } = batch;
  const result = resultOf(batch);
  const last = error === undefined ? results.at(-1) : undefined;
  const isIdle = statements.every(({ kind: { verb } }, at) =>
    verb === 'SELECT' ? results[at]?.rows.length === 0 : (verb === 'BEGIN' || verb === 'COMMIT') && result === '',
  );
  return {
    type: 'statement',
    session,
    batch: asSent(batch),
    result,
    ...(last !== undefined && last.rows.length > 0 && { returned: firstRowsOf(last) }),
    accesses: statements.flatMap((statement, at) => accessOf(statement, results[at]) ?? []),
    isFailed: error !== undefined,
    hasEffect: error !== undefined || !isIdle,
    // A faster statement has not waited for a lock or a sync.
    tookMicros: tookMicros - (tookMicros % MILLISECOND),
  };
}

function asSent(batch: SqlBatch): SentBatch {
  return { id: batch.id, sql: sqlOf(batch) };
}

export function sqlOf({ statements }: SqlBatch): string {
  return statements.map(describeStatement).join('; ');
}

function resultOf({ statements, results, error }: SqlBatch): string {
  if (error !== undefined) return describeSqlError(error);
  const last = results.at(-1);
  const isFailedCommit = last?.tag === 'ROLLBACK' && statements.at(-1)!.kind.verb === 'COMMIT';
  return isFailedCommit ? 'rolled back, because of its error' : last === undefined ? '' : describeResult(last);
}

/** Returns such as `update account set balance = 101 where id = 1 -> 1 row`. */
export function describeBatch(batch: SqlBatch): string {
  const result = resultOf(batch);
  return result === '' ? sqlOf(batch) : `${sqlOf(batch)} -> ${result}`;
}

/** Stories leave out what drivers send by themselves. */
function isSessionSetup({ statements, results, error }: SqlBatch): boolean {
  if (error !== undefined) return false;
  if (statements.every(({ text }) => readsCatalog(text))) return true;
  return results.every(({ tag }) => /^(?:SHOW|DEALLOCATE|DISCARD|RESET|$)/.test(tag));
}
