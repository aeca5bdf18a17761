import { canonicalText } from '../history/canonical-text.ts';
import { describeValue } from '../history/describe-operation.ts';
import { MalformedHistory } from '../history/malformed-history.ts';
import type { OperationId } from '../history/operation.ts';

export interface TransactionStep {
  readonly f: 'r' | 'w' | 'append';
  readonly key: unknown;
  /** The value written, appended or read. For a read, null is the initial value, and undefined is unknown. */
  readonly value: unknown;
  /** The value in the history file, if `value` was replaced by null. For explanations. */
  readonly original?: unknown;
}

export interface Transaction {
  /** Unique in the history. */
  readonly id: OperationId;
  /** A client that runs one transaction at a time. Its transactions are in the order of the history. */
  readonly session: number | string;
  /** If `unknown`, the transaction may have committed, and the results of its reads are unknown. */
  readonly outcome: 'committed' | 'aborted' | 'unknown';
  readonly steps: readonly TransactionStep[];
  /** Positions of the start and the end in real time. -Infinity and Infinity if the history has no times. */
  readonly invokedOrder: number;
  readonly returnedOrder: number;
  /** Line in the history file, for error messages. */
  readonly line?: number;
}

/** Throws MalformedHistory if a transaction writes in another way, or if a read of a list returns no list. */
export function validateSteps(transactions: readonly Transaction[], write: 'w' | 'append'): void {
  const isValidRead = (value: unknown): boolean =>
    write === 'w' || value === null || value === undefined || Array.isArray(value);
  for (const { id, steps, line = 0 } of transactions) {
    const wrong = steps.find(({ f, value }) => (f === 'r' ? !isValidRead(value) : f !== write));
    if (wrong === undefined) continue;
    const step = `[${wrong.f} ${describeValue(wrong.key)} ${describeValue(wrong.value)}]`;
    const expected = write === 'w' ? 'reads and writes of registers' : 'appends, and reads that return a list';
    throw new MalformedHistory(line, `transaction ${id} has the step ${step}`, expected);
  }
}

/** If a value is written twice, a read doesn't identify its write. Returns the reason for the verdict `unknown`. */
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
      return `the check needs values that are written only once, but ${both} to ${describeValue(key)}`;
    }
  }
  return undefined;
}

/** Identifies a value of a key. */
export function versionText(key: unknown, value: unknown): string {
  return `${canonicalText(key)} ${canonicalText(value)}`;
}

export function nameOf({ id }: Transaction): string {
  return `T${id}`;
}

const VERBS = { r: 'read', w: 'write', append: 'append' };

/** `T3 (session 1): read x = 2, write y = 1`. */
export function describeTransaction(transaction: Transaction): string {
  const { session, outcome, steps } = transaction;
  const described = steps.map(
    ({ f, key, value, original }) => `${VERBS[f]} ${describeValue(key)} = ${describeValue(original ?? value)}`,
  );
  const suffix = outcome === 'committed' ? '' : `, ${outcome}`;
  return `${nameOf(transaction)} (session ${session}${suffix}): ${described.join(', ')}`;
}
