/** The options that all runs of a campaign share. */
import type { RunOptions } from '@barksim/sim-core';

/** A campaign's run options, which are also saved in its failure files. */
export type SeedOptions = Pick<RunOptions, 'untilMicros' | 'bug' | 'strict' | 'liveness' | 'onlyHarm'>;

/** When shrinking or searching for user-visible harm, new plans are only generated from seeds below this number. */
export const SEEDS = 1_000;
