import type { Plan, PlantedBug } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import type { Hunt, HuntResult } from '../src/hunt/hunt.ts';
import { runHunts } from '../src/hunt/run-hunts.ts';
import { runBatch } from '../src/seeds/run-batch.ts';
import { tokenRing } from './support/token-ring.mjs';

const [D1] = tokenRing.bugs as [PlantedBug];
const WORKERS = {
  catalogUrl: new URL('./support/token-ring.mjs', import.meta.url).href,
  entryUrl: new URL('../dist/seeds/worker.js', import.meta.url).href,
};

function hunt(changes: Partial<Hunt> = {}): Hunt {
  return { scenario: tokenRing, bug: D1, firstSeed: 0n, limit: 200, ...changes };
}

/** Omits the wall-clock time, which differs between equal hunts. */
function withoutTime({ hunt: _hunt, wallMillis: _wallMillis, ...rest }: HuntResult): object {
  return rest;
}

describe('a hunt', () => {
  it('ends at the first violation, and counts the seeds and events up to it', async () => {
    const [result] = await runHunts({ hunts: [hunt()] });
    const seeds = Array.from({ length: 200 }, (_, seed) => `${seed}`);
    const alone = runBatch(tokenRing, { seeds, options: { bug: 'D1' }, bail: true });
    expect(result).toMatchObject({
      outcome: 'found',
      seedsRun: alone.seedsRun,
      events: alone.events,
      property: 'ring/one-holder',
      seed: alone.failing[0]!.seed,
    });
    expect(result!.wallMillis).toBeGreaterThan(0);
  });

  it('starts at `firstSeed`', async () => {
    const [result] = await runHunts({ hunts: [hunt({ firstSeed: 1_000n })] });
    expect(Number(result!.seed)).toBe(1_000 + result!.seedsRun - 1);
  });

  it('is `missed` after `limit` seeds', async () => {
    const correct = { ...tokenRing, build: (plan: Plan) => tokenRing.build(plan) };
    const [missed] = await runHunts({ hunts: [hunt({ scenario: correct, limit: 37 })] });
    expect(missed).toMatchObject({ outcome: 'missed', seedsRun: 37, seed: null, property: null });
  });

  it('is `misjudged` if an unexpected property is violated', async () => {
    const bug = { ...D1, expectedProperties: ['ring/token-lost'] };
    expect(await runHunts({ hunts: [hunt({ bug })] })).toMatchObject([
      { outcome: 'misjudged', property: 'ring/one-holder' },
    ]);
  });

  it('is `broken` if a seed cannot run', async () => {
    const scenario = {
      ...tokenRing,
      build: () => {
        throw new RangeError('no nodes');
      },
    };
    expect(await runHunts({ hunts: [hunt({ scenario })] })).toMatchObject([
      { outcome: 'broken', seed: '0', error: 'RangeError: no nodes' },
    ]);
  });

  it('gives the same results with any number of workers', async () => {
    const hunts = [0n, 500n, 1_000n, 1_500n].map((firstSeed) => hunt({ firstSeed }));
    hunts.push(hunt({ limit: 3 }));
    const inline = await runHunts({ hunts });
    for (const count of [1, 3]) {
      const pooled = await runHunts({ hunts, workers: { ...WORKERS, count } });
      expect(pooled.map(withoutTime)).toEqual(inline.map(withoutTime));
      expect(pooled.map(({ hunt: { firstSeed } }) => firstSeed)).toEqual(hunts.map(({ firstSeed }) => firstSeed));
    }
  });

  it('can be interrupted, and reports its progress until then', async () => {
    const interruption = new AbortController();
    const unplanted = { ...D1, expectedProperties: [] };
    const scenario = { ...tokenRing, build: (plan: Plan) => tokenRing.build(plan) };
    const reported: number[] = [];
    const [result] = await runHunts({
      hunts: [hunt({ scenario, bug: unplanted, limit: 1_000_000 })],
      signal: interruption.signal,
      onProgress({ seedsRun, ended, hunts }) {
        expect([ended, hunts]).toEqual([0, 1]);
        reported.push(seedsRun);
        if (seedsRun > 20) interruption.abort();
      },
    });
    expect(result).toMatchObject({ outcome: 'interrupted', seed: null });
    expect(result!.seedsRun).toBe(reported.at(-1));
  });
});
