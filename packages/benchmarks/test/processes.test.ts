import { describe, expect, it } from 'vitest';
import { sampled } from '../../../test-kit.ts';
import { findGarbageCollector } from '../src/collect-garbage.ts';
import { measureHeap, measureProcesses } from '../src/process-cases.ts';

const collectGarbage = findGarbageCollector();

describe('runs with Node.js processes', () => {
  // A connection that is open at the end of a run once kept 0.5 MiB. The first runs compile code.
  it.each(sampled(['http', 'ws'] as const, 1))('free their memory: %s', async (kind) => {
    const { heapMiB } = await measureHeap(kind, [50, 150], collectGarbage);
    expect(heapMiB[1]! - heapMiB[0]!).toBeLessThan(1);
  });
});

describe('measureProcesses', () => {
  it('returns positive figures', async () => {
    const { heaps, ...figures } = await measureProcesses(collectGarbage, 0.001);
    for (const figure of Object.values(figures)) expect(figure).toBeGreaterThan(0);
    expect(heaps.map(({ runs }) => runs)).toEqual([
      [1, 5, 10],
      [1, 5, 10],
      [1, 5, 10],
    ]);
  });
});
