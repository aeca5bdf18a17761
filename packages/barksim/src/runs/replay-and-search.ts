/** Replays a failure for `replay`, `fuzz` and tests. If it no longer occurs, looks for it in similar runs. */
import { withStory } from '@barksim/debugger';
import { similarRuns, type Replay, type RunToLimit } from '@barksim/fuzzer';
import { failureOf, replayOptions, runSeed, titleOf, type Failure, type Scenario } from '@barksim/sim-core';
import { tracingFor, type RunOutputs } from '../output/narration.ts';
import type { TraceFile } from '../output/trace-file.ts';
import { replayWithStory } from './runs.ts';

/** Calls `work`, which executes `run`, with a time limit. */
export type Limiter = <Result>(
  run: RunToLimit & { readonly trace?: TraceFile | undefined },
  work: () => Result,
) => Promise<Result>;

export interface SearchedReplay {
  readonly replay: Replay;
  /** Another run with the same violation, and the exception it threw. Only set if the saved run no longer fails. */
  readonly similar?: { readonly failure: Failure; readonly exception: unknown };
  /** The number of similar runs that were tried. */
  readonly similarCount: number;
}

/** Replays a failure, then tries similar runs, because a code change can shift the timing enough to hide the bug. */
export async function replayAndSearch(
  scenario: Scenario,
  failure: Failure,
  limit: Limiter,
  { trace, narration }: RunOutputs = {},
): Promise<SearchedReplay> {
  const saved = { scenario, seed: failure.seed, options: replayOptions(failure), trace };
  const replay = await limit(saved, () => replayWithStory(scenario, failure, tracingFor({ trace, narration })));
  if (replay.failure !== undefined || replay.divergence !== undefined) return { replay, similarCount: 0 };
  // Search even if the fingerprint is unchanged, because it doesn't cover values, such as a program's random numbers.
  const runs = similarRuns(scenario, failure);
  let similarCount = 0;
  let next = runs.next();
  while (next.done !== true) {
    const { seed } = next.value;
    const options = { ...next.value.options, focus: titleOf(failure.violation) };
    similarCount += 1;
    const similar = await limit({ scenario, seed, options }, () => {
      const report = runSeed(scenario, seed, options);
      if (report.violations.some((found) => titleOf(found) === titleOf(failure.violation))) {
        const found = failureOf(scenario, report, options)!;
        return { failure: withStory(scenario, found), exception: report.exception };
      }
      // Choosing the next run may profile the scenario, so it needs the time limit too.
      next = runs.next(report);
      return undefined;
    });
    if (similar !== undefined) return { replay, similar, similarCount };
  }
  return { replay, similarCount };
}
