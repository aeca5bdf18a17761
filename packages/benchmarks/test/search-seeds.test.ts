import { expect, it, vi } from 'vitest';
import { searchSeeds, type FailedSeed, type FuzzResult } from '../src/fuzz-command.ts';

const isBug = ({ property }: FailedSeed): boolean => property === 'wanted';

function campaign(seedsRun: number, seed: string, property: string): FuzzResult {
  return { scenario: 'shop', seedsRun, processorSeconds: 2, failures: [{ seed, property }] } as unknown as FuzzResult;
}

it('a search continues after an unrelated violation, with the remaining seeds and time', async () => {
  const run = vi
    .fn<Parameters<typeof searchSeeds>[0]>()
    .mockResolvedValueOnce(campaign(3, '12', 'other'))
    .mockResolvedValue(campaign(2, '14', 'wanted'));
  const search = await searchSeeds(run, isBug, { firstSeed: 10, maxSeeds: 10, maxSeconds: 9 });
  expect(run).toHaveBeenLastCalledWith(['--seeds=13..19', '--bail', '--time=7s']);
  expect(search).toMatchObject({ seeds: 5, processorSeconds: 4, found: { seed: '14' }, others: [{ seed: '12' }] });
});

it('an unrelated violation without faults is an error', async () => {
  const run = vi.fn<Parameters<typeof searchSeeds>[0]>().mockResolvedValue(campaign(0, 'no-faults', 'other'));
  await expect(searchSeeds(run, isBug, { firstSeed: 0, maxSeeds: 10 })).rejects.toThrow('shop fails: seed no-faults');
});
