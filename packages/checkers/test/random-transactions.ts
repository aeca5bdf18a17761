import * as fc from 'fast-check';
import type { Transaction, TransactionStep } from '../src/transactions/transaction.ts';
import { digitsOf } from './random-operations.ts';

const KEYS = ['x', 'y'];

/** Two to four transactions that write unique values. A read returns any value of its key, or null. */
export const randomTransactions = fc.array(fc.nat(0x7fffffff), { minLength: 2, maxLength: 4 }).map((numbers) => {
  const writers = numbers.map((number) => KEYS.filter((_, place) => ((number >> (place + 4)) & 1) === 1));
  return numbers.map((number, index): Transaction => {
    const take = digitsOf(Math.floor(number / 64));
    const steps: TransactionStep[] = [];
    for (const key of take(2) === 0 ? KEYS : KEYS.toReversed()) {
      const seen = [
        null,
        ...writers.flatMap((keys, other) => (other !== index && keys.includes(key) ? [other + 1] : [])),
      ];
      if (take(3) > 0) steps.push({ f: 'r', key, value: seen[take(seen.length)]! });
    }
    for (const key of writers[index]!) steps.push({ f: 'w', key, value: index + 1 });
    const invokedOrder = take(8);
    return {
      id: index,
      session: take(3),
      outcome: 'committed',
      steps,
      invokedOrder,
      returnedOrder: invokedOrder + take(6),
    };
  });
});
