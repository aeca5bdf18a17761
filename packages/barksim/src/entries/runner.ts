/** Runs scenarios from a script: single seeds, campaigns, shrinking, failure files and exhaustive search. */

// Single runs
export { runSeed } from '../runs.ts';
export type { ReportedViolation, RunOptions, RunReport, Verdict, Violation } from '@barksim/sim-core';

// Campaigns
export { runCampaign } from '../runs.ts';
export { firstSeeds, verdictOf } from '@barksim/fuzzer';
export type { CampaignFailure, CampaignOptions, CampaignResult, CampaignVerdict, SeedSequence } from '@barksim/fuzzer';

// Failures
export { replayFailure, shrinkFailure } from '../runs.ts';
export { describeFailure, type ReportOptions } from '@barksim/debugger';
export { readFailureFile, writeFailureFile } from '@barksim/fuzzer';
export type { Replay, ShrinkOptions, ShrinkProgress } from '@barksim/fuzzer';
export type { Failure, Story } from '@barksim/sim-core';

// Exhaustive search
export { explore, type Exploration, type ExplorationOptions } from '@barksim/explorer';
export type { ExploreBounds } from '@barksim/sim-core';
