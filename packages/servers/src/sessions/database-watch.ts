/** The sessions and checks of one life of a database. The built-in rules find it in the field `watch` of a protocol. */
import { SECOND, type Micros } from '@barksim/sim-core';
import type { DeviceHost } from '@barksim/services/internal';
import type { Protocol } from '../relay/protocol.ts';
import type { ClientSession, SessionEvents, TransactionEnd } from './client-session.ts';
import type { QueryChecks } from './query-checks.ts';

/** Checks also run this often without a commit, because a query may depend on the time. */
const CHECK_INTERVAL: Micros = SECOND;

/** An advisory lock that a session holds. */
export interface HeldLock {
  readonly session: ClientSession;
  readonly key: string;
  readonly sinceMicros: Micros;
}

export class DatabaseWatch<Session extends ClientSession = ClientSession, Query = never> {
  /** The protocol adds each session. Its `close` removes it. */
  readonly sessions = new Set<Session>();
  readonly checks: QueryChecks<Query>;
  locks: readonly HeldLock[] = [];
  /** Whether the server was a standby, and has become a primary. */
  isPromoted = false;
  /** For the constructor of each session. */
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
  /** The end after which a check has got no reply. It is the cause of what the next checks find. */
  #describeUncheckedEnd: (() => TransactionEnd) | undefined = undefined;
  #nextCheckMicros: Micros = 0;

  /** `previous` is the protocol of the node's last life. */
  constructor(checks: QueryChecks<Query>, host: DeviceHost, previous: Protocol | undefined) {
    this.checks = checks;
    this.#host = host;
    const last = watchOf(previous);
    if (last === undefined) return;
    this.#transactionCount = last.#transactionCount;
    for (const session of last.sessions) session.tellCrash(host);
  }

  /** The monotonic time at which `runDueChecks` must be called again. */
  get wakeMicros(): Micros | undefined {
    return this.checks.isEmpty ? undefined : this.#nextCheckMicros;
  }

  /** Whether a transaction has ended since the last checks. */
  get hasNewEnd(): boolean {
    return this.#describeLastEnd !== undefined;
  }

  /** Whether a client waits for the end of a batch. */
  get isServing(): boolean {
    return [...this.sessions].some(({ running }) => running !== undefined);
  }

  /** Tells a commit before the statements that have waited for its locks. */
  tellBatches(): void {
    const sessions = [...this.sessions].filter(({ untold }) => untold.length > 0);
    for (const session of sessions.sort((a, b) => a.untold[0]!.rank - b.untold[0]!.rank)) session.tellBatches();
  }

  /** Returns whether the checks were due. `mayHaveCommitted` is about commits in the middle of a batch. */
  runDueChecks(mayHaveCommitted = false): boolean {
    const [describeCause, nowMicros] = [this.#describeLastEnd, this.#host.monotonicMicros()];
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
