/**
 * A hunt measures how many seeds a scenario needs to find a planted bug. It ends at the first violation, or at a limit.
 */
import { PoolRunner, runCampaign, type BatchRunner, type CampaignResult, type WorkerOptions } from '@barksim/fuzzer';
import type { PlantedBug, Scenario } from '@barksim/sim-core';

export interface Hunt {
  readonly scenario: Scenario;
  readonly bug: PlantedBug;
  readonly firstSeed: bigint;
  /** Maximum number of seeds. At least 1. */
  readonly limit: number;
}

/**
 * - `found`: an expected property was violated.
 * - `misjudged`: another property was violated. Either the property or the list of expected properties is wrong.
 * - `missed`: no violation within the limit.
 * - `broken`: a seed cannot run.
 * - `interrupted`: the hunt was stopped early.
 */
export type HuntOutcome = 'found' | 'misjudged' | 'missed' | 'broken' | 'interrupted';

export interface HuntResult {
  readonly hunt: Hunt;
  readonly outcome: HuntOutcome;
  /** Number of seeds run, including the one that found the bug. */
  readonly seedsRun: number;
  readonly events: number;
  /** Total time of the runs, in all workers. */
  readonly wallMillis: number;
  /** The seed that ended the hunt, and the violated property. Null if there is none. */
  readonly seed: string | null;
  readonly property: string | null;
  /** Reason why a seed cannot run. */
  readonly error: string | null;
}

export interface HuntsOptions {
  readonly workers: WorkerOptions;
  /** Stops all hunts early. */
  readonly signal: AbortSignal;
  /** Called with the number of hunts that have ended. */
  readonly onProgress?: (ended: number) => void;
}

/**
 * Runs each hunt as a campaign, and all of them in one pool of workers. Returns one result per hunt, in the same order.
 * The results do not depend on the number of workers. Throws if a worker fails.
 */
export async function runHunts(hunts: readonly Hunt[], options: HuntsOptions): Promise<HuntResult[]> {
  const pool = new PoolRunner(options.workers);
  const results: HuntResult[] = [];
  const waiting = hunts.entries();
  let ended = 0;
  const runLane = async (): Promise<void> => {
    for (const [position, hunt] of waiting) {
      // Each worker has its own hunt. The last hunts get several workers.
      const concurrency = Math.ceil(pool.concurrency / (hunts.length - position));
      results[position] = await runHunt(hunt, pool, concurrency, options.signal);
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

async function runHunt(hunt: Hunt, pool: BatchRunner, concurrency: number, signal: AbortSignal): Promise<HuntResult> {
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
    scenario: hunt.scenario,
    seeds: { first: hunt.firstSeed, count: hunt.limit },
    run: { bug: hunt.bug.id },
    runner,
    signal,
    bail: true,
    returnsBroken: true,
    checksSample: false,
    examinedPerTitle: 0,
  });
  const { seedsRun, events, failures, broken } = result;
  return {
    hunt,
    outcome: outcomeOf(hunt, result),
    seedsRun,
    events,
    wallMillis,
    seed: (failures[0] ?? broken)?.seed ?? null,
    property: failures[0]?.property ?? null,
    error: broken?.message ?? null,
  };
}

function outcomeOf({ bug }: Hunt, { failures: [failure], endedBy }: CampaignResult): HuntOutcome {
  if (failure !== undefined) return bug.expectedProperties.includes(failure.property) ? 'found' : 'misjudged';
  return endedBy === 'broken' || endedBy === 'interrupted' ? endedBy : 'missed';
}
