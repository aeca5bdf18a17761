import { describe, expect, it } from 'vitest';
import type { Cost } from '../../src/speed/campaigns.ts';
import { describeComparisons, isTooSlow, takeTurns, type Comparison } from '../../src/speed/comparison.ts';

/** Compares against a commit that takes one second for 1,000 events. The checkout's times cycle through `seconds`. */
async function compare(seconds: readonly number[], events = 1_000): Promise<Comparison> {
  let turn = 0;
  const turns = await takeTurns(
    async () => ({ events, processorSeconds: seconds[turn++ % seconds.length]! }),
    async () => ({ events: 1_000, processorSeconds: 1 }),
    () => {},
  );
  return { scenario: 'raft/bench', commit: 'abc', turns };
}

describe('a comparison with a commit', () => {
  it('fails if the checkout is more than 10% slower', async () => {
    const comparisons = await Promise.all([0.5, 1, 1.09, 1.11, 2].map((seconds) => compare([seconds])));
    expect(comparisons.map(isTooSlow)).toEqual([false, false, false, true, true]);
  });

  it('alternates which side runs first', async () => {
    let order = '';
    const run = (name: string) => async (): Promise<Cost> => {
      order += name;
      return { events: 1, processorSeconds: 1 };
    };
    await takeTurns(run('a'), run('b'), () => {});
    expect(order).toBe('baabbaabba');
  });

  it('runs more turns when results conflict, and ignores outliers', async () => {
    const noisy = await compare([9, 1, 1, 1]);
    expect([noisy.turns.length, isTooSlow(noisy)]).toEqual([11, false]);
    expect(isTooSlow(await compare([0.1, 1.2, 1.2, 1.2]))).toBe(true);
    expect((await compare([1.09, 1.11])).turns).toHaveLength(21);
  });

  it('compares time per event, and adds a note when the event counts differ', async () => {
    expect(isTooSlow(await compare([2], 2_000))).toBe(false);
    expect(isTooSlow(await compare([1], 500))).toBe(true);
    expect(describeComparisons([await compare([2], 2_000)])).toContain(
      'raft/bench does different work: 2,000 events, versus 1,000 at abc. The whole command takes 2.00 times as long.',
    );
    expect(describeComparisons([await compare([2])])).not.toContain('different work');
  });
});
