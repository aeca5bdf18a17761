/** Tracks one client's session and reports its statements, grouped by transaction. */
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

/** A transaction. A statement outside BEGIN and COMMIT counts as its own transaction. */
export interface Transaction {
  /** A sequence number across all clients, starting at 1. This is not the server's transaction id. */
  readonly number: number;
  /** The start time on the server's monotonic clock. */
  readonly startedAtMicros: Micros;
  /** Whether the client opened the transaction explicitly and kept it open across round trips. */
  isExplicit: boolean;
  hasWrites: boolean;
  /** Describes the transaction's most recently completed statement, if any. */
  lastFact?: () => StatementFact;
  /** The explicit transactions that committed writes while this one was open. */
  readonly overlapping: SqlSession[];
}

/** Describes how a transaction ended. Reports show this if a check fails as a result. */
export interface TransactionEnd {
  /** For example, `transaction 7 from app1 commits`. */
  readonly text: string;
  readonly about: readonly SessionSubject[];
}

/** The outcome of a batch, which is a command or a group of statements with a single reply. */
export interface BatchEnd {
  /** Whether the session has no open transaction afterwards. */
  readonly isOver: boolean;
  /** Whether the batch is a successful explicit commit. */
  readonly isCommit: boolean;
  readonly isFailed: boolean;
  readonly hasWrites: boolean;
  /** Set if the batch definitely didn't change what other sessions see, so checks can be skipped. */
  readonly changesNothing?: boolean;
  /** Whether reports hide these statements because they are routine, such as a driver's connection setup. */
  readonly isDetail: boolean;
  describe(): Pick<StatementFact, 'result' | 'returned' | 'accesses'>;
}

export interface SessionEvents {
  nextTransactionNumber(): number;
  /** Called when an explicit transaction commits writes. */
  onCommitOfWrites(session: SqlSession): void;
  onTransactionEnd(describe: () => TransactionEnd): void;
  onClose(session: ClientSession): void;
}

const MAX_OVERLAPPING = 2;

/** Tracks a database client's transactions. Subclasses parse the protocol and call `beginBatch` and `endBatch`. */
export abstract class ClientSession<Batch extends object = object> {
  /** The name of the client's node. */
  readonly client: string;
  /** Undefined while the session is idle. */
  transaction: Transaction | undefined = undefined;
  /** The sessions holding the locks that this session is waiting for. */
  blockers: readonly ClientSession[] = [];
  /** Completed statements that haven't been written to the trace yet. A lower `rank` means an earlier finish. */
  readonly unreported: { readonly rank: number; readonly fact: () => SessionFact; readonly isDetail: boolean }[] = [];
  readonly #host: DeviceHost;
  readonly #events: SessionEvents;
  readonly #arrivalMicros = new WeakMap<object, Micros>();

  constructor(client: string, host: DeviceHost, events: SessionEvents) {
    this.client = client;
    this.#host = host;
    this.#events = events;
  }

  /** The command or group of statements that the server is currently executing. */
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

  reportBatches(): void {
    for (const { fact, isDetail } of this.unreported.splice(0)) report(this.#host, fact, isDetail);
  }

  /** Ends the session. `error` is the reason given by the server, if any. */
  close(error?: string): void {
    this.reportBatches();
    const { subject: session, transaction } = this;
    const fact = (): SessionFact => ({ type: 'session-end', session, ...(error !== undefined && { error }) });
    if (transaction !== undefined || error !== undefined) report(this.#host, fact);
    this.#events.onClose(this);
    this.#events.onTransactionEnd(() => describeEnd(fact()));
  }

  /** Reports what this session was doing when the server crashed. `host` belongs to the restarted server. */
  reportCrash(host: DeviceHost): void {
    const { subject: session, transaction, running } = this;
    if (running !== undefined || transaction !== undefined)
      report(host, () => ({ type: 'session-lost', session, ...(running && { batch: this.asSent(running) }) }));
  }

  reportWait(blockers: readonly ClientSession[]): void {
    const { subject: session, running } = this;
    if (running === undefined) return;
    report(this.#host, () => ({
      type: 'lock-wait',
      session,
      batch: this.asSent(running),
      holders: blockers.map(({ asHolder }) => asHolder),
    }));
  }

  /** Records the start of a command or group of statements. Repeated calls for the same one have no effect. */
  beginBatch(batch: Batch): void {
    if (!this.#arrivalMicros.has(batch)) this.#arrivalMicros.set(batch, this.#host.monotonicMicros());
    this.transaction ??= this.#begin();
  }

  #begin(): Transaction {
    const number = this.#events.nextTransactionNumber();
    const startedAtMicros = this.#host.monotonicMicros();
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
      // Round down, since a sub-millisecond statement is unlikely to have waited for a lock or a sync.
      tookMicros: tookMicros - (tookMicros % MILLISECOND),
    });
    transaction.lastFact = fact;
    // Replies are sorted by connection, not by time. Rank them so that a lock's release comes before its waiters.
    const freesLocks = isOver || isFailed;
    const rankAfterWait = freesLocks ? 1 : 2;
    this.unreported.push({ rank: hasWaited ? rankAfterWait : 0, fact, isDetail });
    if (!isOver) return;
    this.transaction = this.running && this.#begin();
    if (end.changesNothing === true) return;
    const isCommit = transaction.isExplicit && end.isCommit;
    if (isCommit && transaction.hasWrites) this.#events.onCommitOfWrites(session);
    this.#events.onTransactionEnd(() => (isCommit ? describeCommit(session, transaction) : describeEnd(fact())));
  }
}

function report({ probe }: DeviceHost, fact: () => SessionFact, isDetail = false): void {
  probe.noteFact(fact, describeWithTime, isDetail);
}

function describeWithTime(fact: SessionFact): string {
  const isSlow = fact.type === 'statement' && fact.tookMicros > 0;
  return describeSessionFact(fact) + (isSlow ? ` [after ${formatDuration(fact.tookMicros)}]` : '');
}

export function aboutSessions(sessions: readonly SqlSession[]): SessionSubject[] {
  return sessions.map((session) => ({ type: 'session', ...session }));
}

function describeEnd(fact: SessionFact): TransactionEnd {
  return { text: describeSessionFact(fact), about: aboutSessions([fact.session]) };
}

/** Describes a commit along with overlapping transactions, so that the report shows both sides of a race. */
function describeCommit(session: SqlSession, { overlapping }: Transaction): TransactionEnd {
  const others = overlapping.slice(-MAX_OVERLAPPING);
  const overlap = others.length === 0 ? '' : `; it overlaps with ${others.map(nameSession).join(' and ')}`;
  return { text: `${nameSession(session)} commits${overlap}`, about: aboutSessions([session, ...others]) };
}
