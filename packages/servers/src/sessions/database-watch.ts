/** Tracks a database's client sessions during one boot, and decides when to run the scenario's query checks. */
import { SECOND, type Micros } from '@barksim/sim-core';
import type { DeviceHost } from '@barksim/services/internal';
import type { Protocol } from '../relay/protocol.ts';
import type { ClientSession, SessionEvents, TransactionEnd } from './client-session.ts';
import type { QueryChecks } from './query-checks.ts';

/** Checks run at this interval even without commits, because a query may depend on the time. */
const CHECK_INTERVAL: Micros = SECOND;

export interface HeldLock {
  readonly session: ClientSession;
  readonly key: string;
  readonly sinceMicros: Micros;
}

export class DatabaseWatch<Session extends ClientSession = ClientSession, Query = never> {
  /** The open client sessions. Each one removes itself when it closes. */
  readonly sessions = new Set<Session>();
  readonly checks: QueryChecks<Query>;
  locks: readonly HeldLock[] = [];
  isPromoted = false;
  /** The callbacks to pass to each session's constructor. */
  readonly events: SessionEvents = {
    nextTransactionNumber: () => (this.#transactionCount += 1),
    onTransactionEnd: (describe) => void (this.#describeLastEnd = describe),
    onCommitOfWrites: (session) => {
      for (const { transaction } of this.sessions) transaction?.overlapping.push(session);
    },
    onClose: (session) => void this.sessions.delete(session as Session),
  };
  readonly #host: DeviceHost;
  #transactionCount = 0;
  /** Set if a transaction has ended since the last checks. */
  #describeLastEnd: (() => TransactionEnd) | undefined = undefined;
  /**
   * Describes the last transaction that went unchecked because the database didn't answer a check's query. If the
   * retried query finds a violation, the report blames this transaction.
   */
  #describeUncheckedEnd: (() => TransactionEnd) | undefined = undefined;
  #nextCheckMicros: Micros = 0;

  /** `previous` holds the sessions from before the node restarted, which are reported as lost. */
  constructor(checks: QueryChecks<Query>, host: DeviceHost, previous: Protocol | undefined) {
    this.checks = checks;
    this.#host = host;
    const last = watchOf(previous);
    if (last === undefined) return;
    this.#transactionCount = last.#transactionCount;
    for (const session of last.sessions) session.reportCrash(host);
  }

  /** The monotonic time at which `runDueChecks` must be called again. */
  get wakeMicros(): Micros | undefined {
    return this.checks.isEmpty ? undefined : this.#nextCheckMicros;
  }

  /** Whether a transaction has ended since the last checks. */
  get hasNewEnd(): boolean {
    return this.#describeLastEnd !== undefined;
  }

  /** Whether any client is waiting for a statement to finish. */
  get isServing(): boolean {
    return [...this.sessions].some(({ running }) => running !== undefined);
  }

  /** Writes completed statements to the trace, putting each commit before the statements that waited for its locks. */
  reportBatches(): void {
    const sessions = [...this.sessions].filter(({ unreported }) => unreported.length > 0);
    for (const session of sessions.sort((a, b) => a.unreported[0]!.rank - b.unreported[0]!.rank))
      session.reportBatches();
  }

  /** Runs the checks if they are due, and returns whether they ran. `mayHaveCommitted` forces them to run. */
  runDueChecks(mayHaveCommitted = false): boolean {
    const describeCause = this.#describeLastEnd;
    const nowMicros = this.#host.monotonicMicros();
    if (describeCause === undefined && !mayHaveCommitted && nowMicros < this.#nextCheckMicros) return false;
    this.#describeLastEnd = undefined;
    this.#nextCheckMicros = nowMicros + CHECK_INTERVAL;
    const describeEnd = describeCause ?? this.#describeUncheckedEnd;
    this.checks.run(describeEnd);
    this.#describeUncheckedEnd = this.checks.hasMissedReply ? describeEnd : undefined;
    return true;
  }
}

export function watchOf(protocol: object | undefined): DatabaseWatch | undefined {
  return protocol !== undefined && 'watch' in protocol ? (protocol.watch as DatabaseWatch) : undefined;
}
