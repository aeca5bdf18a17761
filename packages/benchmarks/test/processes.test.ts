import { describe, expect, it } from 'vitest';
import { sampled } from '../../../test-kit.ts';
import { findGarbageCollector } from '../src/speed/collect-garbage.ts';
import { measureHeap } from '../src/speed/process-cases.ts';

const collectGarbage = findGarbageCollector();

describe('runs with Node.js processes', () => {
  // A connection that is open at the end of a run once kept 0.5 MiB, which makes 20 MiB here. Without a leak, the heap
  // varies by about 1 MiB, because V8 compiles and discards code in the background.
  it.each(sampled(['http', 'ws'] as const, 1))('free their memory: %s', async (kind) => {
    const heapMiB = await measureHeap(kind, [20, 60], collectGarbage);
    expect(heapMiB[1]! - heapMiB[0]!).toBeLessThan(6);
  });
});
