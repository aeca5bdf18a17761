import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { IS_LONG_RUN, sized } from '../../../testing/test-kit.ts';
import { ISOLATION_LEVELS, isolationLevels } from '../src/transactions/isolation-levels.ts';
import { hasLevelByBruteForce } from './brute-force-isolation.ts';
import { randomTransactions } from './random-transactions.ts';

const RUNS = Number(process.env['BRUTE_FORCE_RUNS'] ?? sized(IS_LONG_RUN ? 2_000 : 400, 20_000));

describe('isolation levels', () => {
  it(`match their axioms on ${RUNS} random histories, and the witnesses violate them`, async () => {
    const counts = new Map<string, number>();
    await fc.assert(
      fc.property(randomTransactions, (transactions) => {
        for (const { level, holds, witness } of isolationLevels(transactions)) {
          const expected = hasLevelByBruteForce(transactions, level);
          if ((holds === 'yes') !== expected) return false;
          if (expected) counts.set(level, (counts.get(level) ?? 0) + 1);
          else if (hasLevelByBruteForce(witness!.transactions, level)) return false;
        }
        return true;
      }),
      { numRuns: RUNS, seed: 20_261_120 },
    );
    for (const count of counts.values()) expect(count).toBeGreaterThan(RUNS / 50);
    const byStrength = ISOLATION_LEVELS.map((level) => counts.get(level)!);
    expect(byStrength).toEqual(byStrength.toSorted((left, right) => right - left));
  });
});
