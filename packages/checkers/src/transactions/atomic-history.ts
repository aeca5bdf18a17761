/**
 * Prepares transactions for the isolation level checks (Biswas and Enea, OOPSLA 2019). Records the keys that each
 * transaction wrote and the transaction that each read saw. All values written to a key must be unique.
 *
 * Only a transaction's last write to a key should be visible to others. Reads that violate this are reported as
 * problems.
 */
import { canonicalText } from '../history/canonical-text.ts';
import { describeValue } from '../history/describe-operation.ts';
import { nameOf, validateSteps, versionText, type Transaction, type TransactionStep } from './transaction.ts';

/** Node 0 stands for a transaction that wrote all initial values. */
export const INITIAL = 0;

/** A read of a value that another transaction wrote. */
export interface OutsideRead {
  readonly key: string;
  /** The index in `nodes` of the transaction that wrote the value. */
  readonly from: number;
}

export interface TransactionNode {
  /** The transaction that this node represents. Undefined for node 0 (`INITIAL`). */
  readonly transaction: Transaction | undefined;
  /** The session's index and the transaction's position in that session. Both are -1 for the initial state. */
  readonly session: number;
  readonly place: number;
  /** The reads, in order. A key appears more than once if its reads saw different transactions. */
  readonly reads: readonly OutsideRead[];
  readonly writes: ReadonlySet<string>;
}

export type ReadAnomaly = 'G1a' | 'G1b' | 'garbage-read' | 'future-read' | 'internal' | 'non-repeatable-read';

export interface ReadProblem {
  readonly anomaly: ReadAnomaly;
  /** The transactions involved, starting with the reader. */
  readonly transactions: readonly Transaction[];
  readonly explanation: string;
}

export interface AtomicHistory {
  readonly nodes: readonly TransactionNode[];
  /** Each session's transactions in order, as indexes into `nodes`. */
  readonly sessions: readonly (readonly number[])[];
  readonly problems: readonly ReadProblem[];
}

interface Write {
  readonly by: Transaction;
  /** Whether this is the transaction's last write to the key. */
  readonly isFinal: boolean;
}

/** Builds the history. Omits aborted transactions, and those with an unknown outcome whose writes were never read. */
export function atomicHistory(transactions: readonly Transaction[]): AtomicHistory {
  validateSteps(transactions, 'w');
  const problems: ReadProblem[] = [];
  const writes = indexWrites(transactions);
  const seen = new Set<Transaction>();
  for (const reader of transactions) {
    if (reader.outcome !== 'committed') continue;
    for (const { f, key, value } of reader.steps) {
      const write = f === 'r' ? writes.get(versionText(key, value)) : undefined;
      if (write !== undefined && write.by !== reader) seen.add(write.by);
    }
  }
  const included = transactions.filter(
    (transaction) =>
      transaction.outcome === 'committed' || (transaction.outcome === 'unknown' && seen.has(transaction)),
  );
  const nodeOf = new Map(included.map((transaction, index) => [transaction, index + 1]));
  const sessionNumbers = new Map<number | string, number>();
  const sessions: number[][] = [];
  const nodes: TransactionNode[] = [{ transaction: undefined, session: -1, place: -1, reads: [], writes: new Set() }];
  for (const transaction of included) {
    let session = sessionNumbers.get(transaction.session);
    if (session === undefined) {
      session = sessions.length;
      sessionNumbers.set(transaction.session, session);
      sessions.push([]);
    }
    const members = sessions[session]!;
    const reads = transaction.outcome === 'committed' ? outsideReads(transaction, writes, nodeOf, problems) : [];
    const writtenKeys = transaction.steps.filter(({ f }) => f === 'w').map(({ key }) => canonicalText(key));
    nodes.push({ transaction, session, place: members.length, reads, writes: new Set(writtenKeys) });
    members.push(nodes.length - 1);
  }
  return { nodes, sessions, problems };
}

/** Indexes the writes by key and value. */
function indexWrites(transactions: readonly Transaction[]): Map<string, Write> {
  const writes = new Map<string, Write>();
  for (const by of transactions) {
    const last = new Map<string, TransactionStep>();
    for (const step of by.steps) if (step.f === 'w') last.set(canonicalText(step.key), step);
    for (const step of by.steps) {
      if (step.f !== 'w') continue;
      const version = versionText(step.key, step.value);
      if (!writes.has(version) || by.outcome !== 'aborted')
        writes.set(version, { by, isFinal: last.get(canonicalText(step.key)) === step });
    }
  }
  return writes;
}

function outsideReads(
  reader: Transaction,
  writes: ReadonlyMap<string, Write>,
  nodeOf: ReadonlyMap<Transaction, number>,
  problems: ReadProblem[],
): OutsideRead[] {
  const reads: OutsideRead[] = [];
  /** For each key, the value that this transaction wrote, and the transaction whose write it saw on its first read. */
  const own = new Map<string, unknown>();
  const firstWriter = new Map<string, number>();
  for (const step of reader.steps) {
    const key = canonicalText(step.key);
    if (step.f === 'w') {
      own.set(key, step.value);
      continue;
    }
    const report = (anomaly: ReadAnomaly, reason: string, ...others: Transaction[]): void => {
      const explanation = `${nameOf(reader)} read ${describeValue(step.key)} = ${describeValue(step.value)}, ${reason}`;
      problems.push({ anomaly, transactions: [reader, ...others], explanation });
    };
    const isOwn = own.has(key);
    if (isOwn && canonicalText(own.get(key)) === canonicalText(step.value)) continue;
    if (isOwn) report('internal', `but it had previously written ${describeValue(own.get(key))}`);
    let from = INITIAL;
    if (step.value !== null && step.value !== undefined) {
      const write = writes.get(versionText(step.key, step.value));
      if (write === undefined) {
        report('garbage-read', 'but this value was never written');
        continue;
      }
      if (write.by === reader) {
        if (!isOwn) report('future-read', 'but it did not write this value until later');
        continue;
      }
      if (write.by.outcome === 'aborted') {
        report('G1a', `but ${nameOf(write.by)}, which wrote this value, was aborted`, write.by);
        continue;
      }
      if (!write.isFinal) report('G1b', `but ${nameOf(write.by)} overwrote this value before it committed`, write.by);
      from = nodeOf.get(write.by)!;
    }
    if (isOwn) continue;
    const first = firstWriter.get(key);
    if (first === undefined) firstWriter.set(key, from);
    else if (first !== from) report('non-repeatable-read', 'but it had previously read a different value');
    const last = reads.at(-1);
    if (first === undefined || last?.key !== key || last.from !== from) reads.push({ key, from });
  }
  return reads;
}
