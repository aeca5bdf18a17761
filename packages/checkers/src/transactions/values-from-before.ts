/**
 * Replaces reads of values that were never written. As in Elle, such a value existed before the history began. The
 * isolation levels have only one initial value, null, so these reads become reads of null. A key keeps its reads if it
 * has several such values, or also reads of null.
 */
import { canonicalText } from '../history/canonical-text.ts';
import type { Transaction, TransactionStep } from './transaction.ts';

const NULL = canonicalText(null);

export function valuesFromBefore(transactions: readonly Transaction[]): readonly Transaction[] {
  const written = new Map<string, Set<string>>();
  const read = new Map<string, Set<string>>();
  for (const { steps, outcome } of transactions) {
    for (const { f, key, value } of steps) {
      // The reads of other transactions have no known result.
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
