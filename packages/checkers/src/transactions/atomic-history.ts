/**
 * Prepares transactions for the isolation level checks (Biswas and Enea, OOPSLA 2019). Records the keys that each
 * transaction wrote and the transaction that each read saw. All values written to a key must be unique.
 */
import { canonicalText } from '../history/canonical-text.ts';
import { addToGroup } from '../history/add-to-group.ts';
import { resolveReads } from './register-reads.ts';
import { indexWrites, type Anomaly, type Transaction } from './transaction.ts';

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
  /** The index of the previous transaction in the same session, or INITIAL. */
  readonly previous: number;
  readonly reads: readonly OutsideRead[];
  readonly writes: ReadonlySet<string>;
}

export interface AtomicHistory {
  readonly nodes: readonly TransactionNode[];
  /** Each session's transactions in order, as indexes into `nodes`. */
  readonly sessions: readonly (readonly number[])[];
  /** The invalid reads. If any of them violates read committed, the nodes' `reads` are meaningless. */
  readonly problems: readonly Anomaly[];
}

/** Builds the history. Omits aborted transactions, and those with an unknown outcome whose writes were never read. */
export function atomicHistory(transactions: readonly Transaction[]): AtomicHistory {
  const { reads, problems } = resolveReads(transactions, indexWrites(transactions, 'w'));
  const seen = new Set(reads.flat().map(({ write }) => write?.by));
  const included = [...transactions.entries()].filter(
    ([index, { outcome }]) => outcome === 'committed' || (outcome === 'unknown' && seen.has(index)),
  );
  const nodeOf = new Map<number | undefined, number>(included.map(([index], position) => [index, position + 1]));
  const sessions = new Map<unknown, number[]>();
  const nodes: TransactionNode[] = [{ transaction: undefined, previous: INITIAL, reads: [], writes: new Set() }];
  for (const [index, transaction] of included) {
    // A transaction that timed out may commit after its client's next one, so it gets its own session.
    const owner = transaction.outcome === 'unknown' ? transaction : transaction.session;
    const session = addToGroup(sessions, owner, nodes.length);
    nodes.push({
      transaction,
      previous: session.at(-2) ?? INITIAL,
      reads: reads[index]!.map(({ key, write }) => ({ key, from: nodeOf.get(write?.by) ?? INITIAL })),
      writes: new Set(transaction.steps.filter(({ f }) => f === 'w').map(({ key }) => canonicalText(key))),
    });
  }
  return { nodes, sessions: [...sessions.values()], problems };
}
