/** Checks Biswas and Enea's axioms (OOPSLA 2019, Figure 2) by trying every commit order. */
import type { IsolationLevel } from '../src/transactions/isolation-levels.ts';
import type { Transaction } from '../src/transactions/transaction.ts';
import { permutations } from './permutations.ts';

interface Read {
  readonly key: unknown;
  /** Undefined for the initial value. */
  readonly from: Transaction | undefined;
}

/** Caches the most recent history's commit orders, since every level needs them. */
let lastAsked: { transactions: readonly Transaction[]; orders: readonly Transaction[][] } = {
  transactions: [],
  orders: [[]],
};

/**
 * Requires committed transactions with unique values, which write each key at most once and never read their own
 * writes.
 */
export function hasLevelByBruteForce(transactions: readonly Transaction[], level: IsolationLevel): boolean {
  const readsOf = new Map(transactions.map((one) => [one, outsideReads(one, transactions)]));
  if (lastAsked.transactions !== transactions) lastAsked = { transactions, orders: permutations(transactions) };
  return lastAsked.orders.some((order) => {
    const place = new Map<Transaction | undefined, number>([
      [undefined, -1],
      ...order.map((one, at) => [one, at] as const),
    ]);
    const before = (left: Transaction | undefined, right: Transaction | undefined): boolean =>
      place.get(left)! < place.get(right)!;
    const sees = (reader: Transaction, other: Transaction): boolean => {
      const isSession = other.session === reader.session && other.id < reader.id;
      return isSession || readsOf.get(reader)!.some(({ from }) => from === other);
    };
    for (const reader of transactions) {
      for (const other of transactions)
        if (other !== reader && sees(reader, other) && !before(other, reader)) return false;
      if (
        level === 'strict serializable' &&
        transactions.some((other) => other.returnedOrder < reader.invokedOrder && !before(other, reader))
      )
        return false;
    }
    return transactions.every((reader) =>
      readsOf.get(reader)!.every((read, number) =>
        transactions.every((other) => {
          if (
            other === read.from ||
            other === reader ||
            !other.steps.some(({ f, key }) => f === 'w' && key === read.key)
          )
            return true;
          return (
            !isVisible(level, { transactions, reader, other, number, read, readsOf, before, sees }) ||
            before(other, read.from)
          );
        }),
      ),
    );
  });
}

interface Question {
  readonly transactions: readonly Transaction[];
  readonly reader: Transaction;
  readonly other: Transaction;
  readonly number: number;
  readonly read: Read;
  readonly readsOf: ReadonlyMap<Transaction, readonly Read[]>;
  before(left: Transaction | undefined, right: Transaction | undefined): boolean;
  sees(reader: Transaction, other: Transaction): boolean;
}

/** Whether `other` is visible to the read. If it also wrote the key, it must come before the write that was read. */
function isVisible(
  level: IsolationLevel,
  { transactions, reader, other, number, read, readsOf, before, sees }: Question,
): boolean {
  const isPrefix = (): boolean =>
    transactions.some((between) => sees(reader, between) && (between === other || before(other, between)));
  switch (level) {
    case 'read committed':
    case 'repeatable read':
      return readsOf
        .get(reader)!
        .slice(0, number)
        .some(({ key, from }) => key === read.key && from === other);
    case 'read atomic':
      return sees(reader, other);
    case 'causal': {
      const reached = new Set([reader]);
      for (const one of reached)
        for (const next of transactions) if (next !== one && sees(one, next)) reached.add(next);
      return reached.has(other);
    }
    case 'prefix':
      return isPrefix();
    case 'snapshot isolation': {
      const written = (one: Transaction): unknown[] => one.steps.filter(({ f }) => f === 'w').map(({ key }) => key);
      const conflicts = (between: Transaction): boolean =>
        written(between).some((key) => written(reader).includes(key));
      return (
        isPrefix() ||
        transactions.some(
          (between) => conflicts(between) && before(between, reader) && (between === other || before(other, between)),
        )
      );
    }
    default:
      return before(other, reader);
  }
}

function outsideReads(reader: Transaction, transactions: readonly Transaction[]): Read[] {
  return reader.steps
    .filter(({ f }) => f === 'r')
    .map(({ key, value }) => ({
      key,
      from:
        value === null
          ? undefined
          : transactions.find((other) =>
              other.steps.some((step) => step.f === 'w' && step.key === key && step.value === value),
            ),
    }));
}
