/**
 * Compares a campaign with two workers to one with a single worker. A campaign takes about 30 seconds, because each
 * worker first has to compile the code. With a single worker, V8 compiles on the second core.
 */
import { firstSeeds, runCampaign } from '@barksim/fuzzer';
import { makeRaftBench } from '@barksim/scenarios';
import { SHORT_MICROS } from './engine-cases.ts';

/** Seeds for each worker. */
const SEEDS = 9_000;

export interface WorkerFigures {
  /** Events per second with one worker. */
  readonly one: number;
  /** Events per second with two workers. */
  readonly two: number;
}

async function eventsPerSecond(workers: number): Promise<number> {
  const result = await runCampaign({
    scenario: makeRaftBench(SHORT_MICROS),
    seeds: firstSeeds(SEEDS * workers),
    run: { untilMicros: SHORT_MICROS },
    checksSample: false,
    workers: { count: workers, catalogUrl: import.meta.resolve('@barksim/scenarios') },
  });
  if (result.failures.length > 0)
    throw new Error(`worker benchmark: expected no violation, but seed ${result.failures[0]?.seed} failed`);
  return result.events / (result.wallMillis / 1000);
}

/** Measures in turns, and returns the best result of each. */
export async function measureWorkers(turns: number): Promise<WorkerFigures> {
  let one = 0;
  let two = 0;
  for (let turn = 0; turn < turns; turn += 1) {
    one = Math.max(one, await eventsPerSecond(1));
    two = Math.max(two, await eventsPerSecond(2));
  }
  return { one, two };
}
