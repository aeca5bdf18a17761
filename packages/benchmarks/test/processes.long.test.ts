import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { defineScenario } from '@barksim/authoring';
import { nodeProcess } from '@barksim/services';
import { callFromEventLoop, runSeed, SECOND } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc') as () => void;

/** Runs a server and a client repeatedly, and returns the heap size in MiB after each run count in `runs`. */
async function measureHeap(kind: 'http' | 'ws', runs: readonly number[]): Promise<number[]> {
  const program = (role: string): URL => new URL(`programs/${kind}-${role}.mjs`, import.meta.url);
  const scenario = defineScenario({
    name: kind,
    nodes: {
      server: nodeProcess(program('server')),
      client: nodeProcess(program('client'), { env: { REQUESTS: '5' }, waitFor: ['server:80'] }),
    },
    faults: [],
    // Short, so that connections are still open at the end.
    duration: SECOND,
  });
  const heapMiB: number[] = [];
  for (let run = 1; run <= runs.at(-1)!; run += 1) {
    expect((await callFromEventLoop(() => runSeed(scenario, String(run)))).violations).toEqual([]);
    if (!runs.includes(run)) continue;
    collectGarbage();
    heapMiB.push(process.memoryUsage().heapUsed / 2 ** 20);
  }
  return heapMiB;
}

describe('runs with Node.js processes', () => {
  // Connections left open at the end of a run used to leak 0.5 MiB each, or 20 MiB in this test. Without a leak, the
  // heap varies by about 1 MiB, because V8 compiles and discards code in the background.
  it.each(['http', 'ws'] as const)('free their memory: %s', async (kind) => {
    const heapMiB = await measureHeap(kind, [20, 60]);
    expect(heapMiB[1]! - heapMiB[0]!).toBeLessThan(6);
  });
});
