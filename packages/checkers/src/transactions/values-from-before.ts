/**
 * Rewrites reads of values that were never written. As in Elle, such values are assumed to predate the history. The
 * isolation checks only support null as an initial value, so these reads become reads of null. A key is left alone if
 * its reads returned more than one unwritten value, counting null.
 */
import { canonicalText } from '../history/canonical-text.ts';
import { NIL } from './register-reads.ts';
import { indexWrites, type Transaction, type TransactionStep } from './transaction.ts';

export function valuesFromBefore(transactions: readonly Transaction[]): readonly Transaction[] {
  const writes = indexWrites(transactions, 'w');
  /** Each key's initial value. It is nil if the reads disagree. */
  const initial = new Map<string, string>();
  // Read results are only known for committed transactions.
  for (const step of transactions.flatMap(({ outcome, steps }) => (outcome === 'committed' ? steps : []))) {
    const key = canonicalText(step.key);
    const version = canonicalText(step.value);
    if (writes.get(key)?.has(version) === true) continue;
    initial.set(key, (initial.get(key) ?? version) === version ? version : NIL);
  }
  for (const [key, version] of initial) if (version === NIL) initial.delete(key);
  if (initial.size === 0) return transactions;
  const replace = (step: TransactionStep): TransactionStep =>
    initial.get(canonicalText(step.key)) === canonicalText(step.value)
      ? { ...step, value: null, original: step.value }
      : step;
  return transactions.map((transaction) => ({ ...transaction, steps: transaction.steps.map(replace) }));
}
