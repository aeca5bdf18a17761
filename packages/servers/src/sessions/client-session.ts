/** Follows the session of one client, and tells its statements by transaction. */
import { formatDuration, MILLISECOND, type Micros } from '@barksim/sim-core';
import type { DeviceHost } from '@barksim/services/internal';
import {
  describeSessionFact,
  nameSession,
  type LockHolder,
  type SentBatch,
  type SessionFact,
  type SessionSubject,
  type SqlSession,
  type StatementFact,
} from '@barksim/wire';

/** A statement outside of BEGIN and COMMIT is a transaction of its own. */
export interface Transaction {
  /** Counts the transactions of all clients in the run, from 1. Not the id that the server gives it. */
  readonly number: number;
  /** On the monotonic clock of the server. */
  readonly startedAtMicros: Micros;
  /** Whether it has more than one batch. */
  isExplicit: boolean;
  hasWrites: boolean;
  /** Undefined until a batch has ended. */
  lastFact?: () => StatementFact;
  /** The explicit transactions that have committed writes since it began. */
  readonly overlapping: SqlSession[];
}

/** How a transaction has ended, for the violation that follows. */
export interface TransactionEnd {
  /** Such as `transaction 7 of app1 commits`. */
  readonly text: string;
  readonly about: readonly SessionSubject[];
}

/** The end of a batch: the statements or the command that get one reply. */
export interface BatchEnd {
  /** Whether the session has no open transaction afterwards. */
  readonly isOver: boolean;
  /** Whether it is an explicit commit, and has succeeded. */
  readonly isCommit: boolean;
  readonly isFailed: boolean;
  readonly hasWrites: boolean;
  /** Set if it is certain that other sessions see the same data afterwards. No checks run then. */
  readonly changesNothing?: boolean;
  /** Whether stories leave it out, because drivers send it by themselves. */
  readonly isDetail: boolean;
  describe(): Pick<StatementFact, 'result' | 'returned' | 'accesses' | 'hasEffect'>;
}

export interface SessionEvents {
  nextTransactionNumber(): number;
  /** Only for explicit transactions. */
  onCommitOfWrites(session: SqlSession): void;
  onTransactionEnd(describe: () => TransactionEnd): void;
  onClose(session: ClientSession): void;
}

const MAX_OVERLAPPING = 2;

/** A subclass reads the protocol, and calls `beginBatch`, `endBatch` and `close`. */
export abstract class ClientSession<Batch extends object = object> {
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
  readonly #arrivalMicros = new WeakMap<object, Micros>();

  constructor(client: string, host: DeviceHost, events: SessionEvents) {
    this.client = client;
    this.#host = host;
    this.#events = events;
  }

  /** The batch that the server is working on. */
  abstract get running(): Batch | undefined;

  abstract asSent(batch: Batch): SentBatch;

  get subject(): SqlSession {
    const { client, transaction } = this;
    return transaction?.isExplicit === true ? { client, transaction: transaction.number } : { client };
  }

  get asHolder(): LockHolder {
    const { subject, running } = this;
    return running === undefined || subject.transaction !== undefined
      ? subject
      : { ...subject, sql: this.asSent(running).sql };
  }

  tellBatches(): void {
    for (const { fact, isDetail } of this.untold.splice(0)) tell(this.#host, fact, isDetail);
  }

  /** `error` is the reason that the server has given. */
  close(error?: string): void {
    this.tellBatches();
    const { subject: session, transaction } = this;
    const fact = (): SessionFact => ({ type: 'session-end', session, ...(error !== undefined && { error }) });
    if (transaction !== undefined || error !== undefined) tell(this.#host, fact);
    this.#events.onClose(this);
    this.#events.onTransactionEnd(() => describeEnd(fact()));
  }

  /** Tells what the server was doing for this session when it crashed. `host` is that of its next life. */
  tellCrash(host: DeviceHost): void {
    const { subject: session, transaction, running } = this;
    if (running !== undefined || transaction !== undefined)
      tell(host, () => ({ type: 'session-lost', session, ...(running && { batch: this.asSent(running) }) }));
  }

  /** Tells that the running batch has begun to wait for these sessions. */
  tellWait(blockers: readonly ClientSession[]): void {
    const { subject: session, running } = this;
    if (running === undefined) return;
    tell(this.#host, () => ({
      type: 'lock-wait',
      session,
      batch: this.asSent(running),
      holders: blockers.map(({ asHolder }) => asHolder),
    }));
  }

  /** A further call for the same batch has no effect. */
  beginBatch(batch: Batch): void {
    if (!this.#arrivalMicros.has(batch)) this.#arrivalMicros.set(batch, this.#host.monotonicMicros());
    this.transaction ??= this.#begin();
  }

  #begin(): Transaction {
    const [number, startedAtMicros] = [this.#events.nextTransactionNumber(), this.#host.monotonicMicros()];
    return { number, startedAtMicros, isExplicit: false, hasWrites: false, overlapping: [] };
  }

  endBatch(batch: Batch, end: BatchEnd): void {
    const { isOver, isFailed, isDetail } = end;
    const hasWaited = this.blockers.length > 0;
    this.blockers = [];
    const transaction = (this.transaction ??= this.#begin());
    transaction.isExplicit ||= !isOver;
    transaction.hasWrites ||= end.hasWrites;
    const { subject: session } = this;
    const nowMicros = this.#host.monotonicMicros();
    const tookMicros = nowMicros - (this.#arrivalMicros.get(batch) ?? nowMicros);
    const fact = (): StatementFact => ({
      type: 'statement',
      session,
      batch: this.asSent(batch),
      ...end.describe(),
      isFailed,
      // A faster statement has not waited for a lock or a sync.
      tookMicros: tookMicros - (tookMicros % MILLISECOND),
    });
    transaction.lastFact = fact;
    // One end can unblock other sessions at the same instant. The replies arrive in the order of the connections.
    const freesLocks = isOver || isFailed;
    this.untold.push({ rank: !hasWaited ? 0 : freesLocks ? 1 : 2, fact, isDetail });
    if (!isOver) return;
    this.transaction = this.running && this.#begin();
    if (end.changesNothing === true) return;
    const isCommit = transaction.isExplicit && end.isCommit;
    if (isCommit && transaction.hasWrites) this.#events.onCommitOfWrites(session);
    this.#events.onTransactionEnd(() => (isCommit ? describeCommit(session, transaction) : describeEnd(fact())));
  }
}

function tell({ probe }: DeviceHost, fact: () => SessionFact, isDetail = false): void {
  probe.noteFact(fact, describeWithTime, isDetail);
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
