import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { IS_LONG_RUN, sampled, sized } from '../../../testing/test-kit.ts';
import { checkReadWriteRegister } from '../src/transactions/check-anomalies.ts';
import type { ConsistencyModel } from '../src/transactions/consistency-models.ts';
import type { IsolationLevel } from '../src/transactions/isolation-levels.ts';
import type { Transaction } from '../src/transactions/transaction.ts';
import { atomicHistory } from '../src/transactions/atomic-history.ts';
import { hasSerialOrder } from '../src/transactions/serial-order.ts';
import { hasLevelByBruteForce } from './brute-force-isolation.ts';
import { randomTransactions } from './random-transactions.ts';

const RUNS = Number(process.env['BRUTE_FORCE_RUNS'] ?? sized(IS_LONG_RUN ? 1_000 : 200, 5_000));

/** The isolation levels respect sessions. The weaker consistency models do not. */
const MODELS: readonly (readonly [ConsistencyModel, IsolationLevel, 'sessions' | 'no sessions'])[] = [
  ['read-atomic', 'read atomic', 'no sessions'],
  ['snapshot-isolation', 'snapshot isolation', 'no sessions'],
  ['serializable', 'serializable', 'no sessions'],
  ['strong-session-serializable', 'serializable', 'sessions'],
  ['strict-serializable', 'strict serializable', 'sessions'],
];

function inOwnSessions(transactions: readonly Transaction[]): Transaction[] {
  return transactions.map((transaction) => ({ ...transaction, session: transaction.id }));
}

describe('rw-register', () => {
  it.each(sampled(MODELS, 1))(
    `agrees with brute force for %s on ${RUNS} random histories`,
    async (model, level, sessions) => {
      const counts = { ok: 0, violation: 0, unknown: 0 };
      await fc.assert(
        fc.property(randomTransactions, (transactions) => {
          const { verdict } = checkReadWriteRegister(transactions, { model });
          counts[verdict] += 1;
          return (
            (verdict === 'ok') ===
            hasLevelByBruteForce(sessions === 'sessions' ? transactions : inOwnSessions(transactions), level)
          );
        }),
        { numRuns: RUNS, seed: 20_261_217 },
      );
      expect(counts.unknown).toBe(0);
      expect(Math.min(counts.ok, counts.violation)).toBeGreaterThan(RUNS / 50);
    },
    300_000,
  );

  it('has a serial order if and only if it is strict serializable', async () => {
    await fc.assert(
      fc.property(randomTransactions, (transactions) => {
        expect(hasSerialOrder(atomicHistory(transactions))).toBe(
          hasLevelByBruteForce(transactions, 'strict serializable'),
        );
      }),
      { numRuns: RUNS, seed: 20_261_218 },
    );
  }, 300_000);
});
