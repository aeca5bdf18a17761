import { canonicalText } from '../history/canonical-text.ts';
import { describeValue } from '../history/describe-operation.ts';
import { MalformedHistory } from '../history/malformed-history.ts';
import type { OperationId } from '../history/operation.ts';

export interface TransactionStep {
  readonly f: 'r' | 'w' | 'append';
  readonly key: unknown;
  /** The value written, appended or read. For a read, null means the initial value and undefined means unknown. */
  readonly value: unknown;
  /** If a read returned the key's initial value, `value` is replaced with null and this holds the actual result. */
  readonly original?: unknown;
}

export interface Transaction {
  /** An ID that is unique within the history. */
  readonly id: OperationId;
  /** Identifies the client, which runs its transactions one at a time, in the order they appear in the history. */
  readonly session: number | string;
  /** If `unknown`, the transaction may have committed, and the results of its reads are unknown. */
  readonly outcome: 'committed' | 'aborted' | 'unknown';
  readonly steps: readonly TransactionStep[];
  /** When the transaction started and ended, for ordering only. -Infinity and Infinity if there are no timestamps. */
  readonly invokedOrder: number;
  readonly returnedOrder: number;
  /** Line in the history file, for error messages. */
  readonly line?: number;
}

export interface Anomaly {
  /** The name that Adya and Elle use, such as `G1a` or `lost-update`. */
  readonly name: string;
  readonly transactions: readonly Transaction[];
  readonly explanation: string;
}

export interface Write {
  /** The index of the transaction. */
  readonly by: number;
  /** Whether this is the transaction's last write to the key. Other transactions should see only that one. */
  readonly isFinal: boolean;
}

/** A history's writes, by the `canonicalText` of their key and then of their value. */
export type WriteIndex = ReadonlyMap<string, ReadonlyMap<string, Write>>;

/** Throws MalformedHistory if a transaction uses another kind of write, or if a list read doesn't return a list. */
export function indexWrites(transactions: readonly Transaction[], write: 'w' | 'append'): WriteIndex {
  validateSteps(transactions, write);
  const index = new Map<string, Map<string, Write>>();
  for (const [by, { steps, outcome }] of transactions.entries()) {
    const writes = steps.filter(({ f }) => f === write);
    for (const [key, ofKey] of Map.groupBy(writes, (step) => canonicalText(step.key))) {
      const versions = index.getOrInsertComputed(key, () => new Map());
      for (const step of ofKey) {
        const version = canonicalText(step.value);
        // A retry may write the same value as the attempt that was aborted.
        if (outcome !== 'aborted' || !versions.has(version))
          versions.set(version, { by, isFinal: step === ofKey.at(-1) });
      }
    }
  }
  return index;
}

function validateSteps(transactions: readonly Transaction[], write: 'w' | 'append'): void {
  const isValidRead = (value: unknown): boolean =>
    write === 'w' || value === null || value === undefined || Array.isArray(value);
  for (const { id, steps, line = 0 } of transactions) {
    const wrong = steps.find(({ f, value }) => (f === 'r' ? !isValidRead(value) : f !== write));
    if (wrong === undefined) continue;
    const step = `[${wrong.f} ${describeValue(wrong.key)} ${describeValue(wrong.value)}]`;
    const expected = write === 'w' ? 'register reads and writes' : 'appends, and reads that return a list';
    throw new MalformedHistory(line, `transaction ${id} has the invalid step ${step}`, expected);
  }
}

/** Describes a value that is written twice, if any. Reads of it are ambiguous, so the verdict has to be `unknown`. */
export function describeRepeatedWrite(transactions: readonly Transaction[]): string | undefined {
  const writers = new Map<string, Transaction>();
  for (const transaction of transactions) {
    if (transaction.outcome === 'aborted') continue;
    for (const { f, key, value } of transaction.steps) {
      if (f === 'r') continue;
      const version = versionText(key, value);
      const other = writers.get(version);
      writers.set(version, transaction);
      if (other === undefined) continue;
      const both = `${nameOf(other)} and ${nameOf(transaction)} both write ${describeValue(value)}`;
      return `this check requires each value to be written only once, but ${both} to ${describeValue(key)}`;
    }
  }
  return undefined;
}

/** Returns a string that uniquely identifies a key and value. */
export function versionText(key: unknown, value: unknown): string {
  return `${canonicalText(key)} ${canonicalText(value)}`;
}

/** Drops reads of values that were never written, since there is no way to know when the keys held those values. */
export function withoutUnwrittenValues(transactions: readonly Transaction[]): Transaction[] {
  const writes = transactions.flatMap(({ steps }) => steps.filter(({ f }) => f === 'w'));
  const written = new Set(writes.map(({ key, value }) => versionText(key, value)));
  const isKnown = ({ f, key, value }: TransactionStep): boolean =>
    f === 'w' || value === null || written.has(versionText(key, value));
  return transactions.map((transaction) => ({ ...transaction, steps: transaction.steps.filter(isKnown) }));
}

export function nameOf({ id }: Transaction): string {
  return `op${id}`;
}

const VERBS = { r: 'read', w: 'write', append: 'append' };

/** Formats a transaction as `op3 (session 1): read x = 2, write y = 1`. */
export function describeTransaction(transaction: Transaction): string {
  const { session, outcome, steps } = transaction;
  const described = steps.map(
    ({ f, key, value, original }) => `${VERBS[f]} ${describeValue(key)} = ${describeValue(original ?? value)}`,
  );
  const suffix = outcome === 'committed' ? '' : `, ${outcome}`;
  return `${nameOf(transaction)} (session ${session}${suffix}): ${described.join(', ')}`;
}
