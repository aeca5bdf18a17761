/** The options that all runs of a campaign share. */
import type { RunOptions } from '@barksim/sim-core';

/** Run options of a campaign. Failure files contain them. */
export type SeedOptions = Pick<RunOptions, 'untilMicros' | 'bug' | 'strict' | 'liveness' | 'onlyHarm'>;
