/** Measures how many seeds it takes to find a planted bug. A search stops at the first violation or its seed limit. */
import { PoolRunner, runCampaign, type BatchRunner, type CampaignResult, type WorkerOptions } from '@barksim/fuzzer';
import type { PlantedBug, Scenario } from '@barksim/sim-core';

export interface Search {
  readonly scenario: Scenario;
  readonly bug: PlantedBug;
  readonly firstSeed: bigint;
  /** Maximum number of seeds. At least 1. */
  readonly limit: number;
}

/**
 * - `found`: an expected property was violated.
 * - `misjudged`: an unexpected property was violated. Either its check or the list of expected properties is wrong.
 * - `missed`: no violation within the limit.
 * - `broken`: a seed failed to run.
 * - `interrupted`: the search was stopped early.
 */
export type SearchOutcome = 'found' | 'misjudged' | 'missed' | 'broken' | 'interrupted';

export interface SearchResult {
  readonly search: Search;
  readonly outcome: SearchOutcome;
  /** Number of seeds run, including the one that found the bug. */
  readonly seedsRun: number;
  readonly events: number;
  /** Total run time across all workers. */
  readonly wallMillis: number;
  /** The seed that ended the search and the property that it violated, if any. */
  readonly seed: string | null;
  readonly property: string | null;
  /** The error message, if a seed failed to run. */
  readonly error: string | null;
}

export interface SearchOptions {
  readonly workers: WorkerOptions;
  /** Stops all searches early. */
  readonly signal: AbortSignal;
  /** Called with the number of finished searches. */
  readonly onProgress?: (ended: number) => void;
}

/**
 * Runs each search as a campaign in a shared worker pool, and returns the results in the same order.
 * The results do not depend on the number of workers. Throws if a worker fails.
 */
export async function runSearches(searches: readonly Search[], options: SearchOptions): Promise<SearchResult[]> {
  const pool = new PoolRunner(options.workers);
  const results: SearchResult[] = [];
  const waiting = searches.entries();
  let ended = 0;
  const runLane = async (): Promise<void> => {
    for (const [position, search] of waiting) {
      // Each search normally uses one worker, but the last few use more to keep the pool busy.
      const concurrency = Math.ceil(pool.concurrency / (searches.length - position));
      results[position] = await runSearch(search, pool, concurrency, options.signal);
      ended += 1;
      options.onProgress?.(ended);
    }
  };
  try {
    await Promise.all(Array.from({ length: pool.concurrency }, runLane));
  } finally {
    await pool.close();
  }
  return results;
}

async function runSearch(
  search: Search,
  pool: BatchRunner,
  concurrency: number,
  signal: AbortSignal,
): Promise<SearchResult> {
  let wallMillis = 0;
  const runner: BatchRunner = {
    concurrency,
    async run(task) {
      const batch = await pool.run(task);
      wallMillis += batch.wallMillis;
      return batch;
    },
  };
  const result = await runCampaign({
    scenario: search.scenario,
    seeds: { first: search.firstSeed, count: search.limit },
    run: { bug: search.bug.id },
    runner,
    signal,
    bail: true,
    returnsBroken: true,
    checksSample: false,
    examinedPerTitle: 0,
  });
  const { seedsRun, events, failures, broken } = result;
  return {
    search,
    outcome: outcomeOf(search, result),
    seedsRun,
    events,
    wallMillis,
    seed: (failures[0] ?? broken)?.seed ?? null,
    property: failures[0]?.property ?? null,
    error: broken?.message ?? null,
  };
}

function outcomeOf({ bug }: Search, { failures: [failure], endedBy }: CampaignResult): SearchOutcome {
  if (failure !== undefined) return bug.expectedProperties.includes(failure.property) ? 'found' : 'misjudged';
  return endedBy === 'broken' || endedBy === 'interrupted' ? endedBy : 'missed';
}
