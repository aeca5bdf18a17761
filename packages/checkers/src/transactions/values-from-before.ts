/**
 * Rewrites reads of values that were never written. As in Elle, such values are assumed to predate the history. The
 * isolation checks only support null as an initial value, so these reads become reads of null. A key is left alone if
 * its reads returned more than one unwritten value, counting null.
 */
import { canonicalText } from '../history/canonical-text.ts';
import type { Transaction, TransactionStep } from './transaction.ts';

const NULL = canonicalText(null);

export function valuesFromBefore(transactions: readonly Transaction[]): readonly Transaction[] {
  const written = new Map<string, Set<string>>();
  const read = new Map<string, Set<string>>();
  for (const { steps, outcome } of transactions) {
    for (const { f, key, value } of steps) {
      // Read results are only known for committed transactions.
      if (f === 'r' && outcome !== 'committed') continue;
      const values = f === 'r' ? read : written;
      const text = canonicalText(key);
      values.set(text, (values.get(text) ?? new Set()).add(canonicalText(value)));
    }
  }
  const initial = new Map<string, string>();
  for (const [key, values] of read) {
    const [first, ...others] = [...values].filter((value) => written.get(key)?.has(value) !== true);
    if (first !== undefined && first !== NULL && others.length === 0) initial.set(key, first);
  }
  if (initial.size === 0) return transactions;
  const replace = (step: TransactionStep): TransactionStep =>
    step.f === 'r' && initial.get(canonicalText(step.key)) === canonicalText(step.value)
      ? { ...step, value: null, original: step.value }
      : step;
  return transactions.map((transaction) => ({ ...transaction, steps: transaction.steps.map(replace) }));
}
