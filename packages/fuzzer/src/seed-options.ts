/** The options that all runs of a campaign share. */
import type { RunOptions } from '@barksim/sim-core';

/** Run options of a campaign. Failure files contain them. */
export type SeedOptions = Pick<RunOptions, 'untilMicros' | 'bug' | 'strict' | 'liveness' | 'onlyHarm'>;

/** The shrinker and the search for harm may draw a plan from each seed below this number. */
export const SEEDS = 1_000;
