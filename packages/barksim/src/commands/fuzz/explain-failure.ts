/** The step of `fuzz` that turns a saved failure into the one that its report shows. */
import type { WorkerPool } from '@barksim/fuzzer';
import { ignoreTimeout } from '@barksim/project';
import { callFromEventLoop, type Failure, type Scenario } from '@barksim/sim-core';
import { precomputeRun } from '@barksim/view';
import type { Recording } from '../../cli/page/failure-page.ts';
import type { ExplainedFailure } from '../../output/campaign-report.ts';
import { saveFailure } from '../../output/out-directory.ts';
import { withRunProgress } from '../../output/progress.ts';
import type { Terminal } from '../../output/terminal.ts';
import { addStory } from '../../runs/runs.ts';
import { shrinkAndSave } from '../shrink.ts';

export interface ExplainOptions {
  readonly terminal: Terminal;
  readonly scenario: Scenario;
  /** The directory of the failure files. */
  readonly out: string;
  readonly shrinks: boolean;
  /** Collects the recordings for pages, by unshrunk failure file. Undefined if no page needs one. */
  readonly recordings: Map<string, Recording> | undefined;
  /** The campaign's threads, which then run the shrinker's candidates. */
  readonly pool: WorkerPool | undefined;
  readonly seedLimitMillis: number | undefined;
  readonly signal: AbortSignal;
}

/**
 * Saves a smaller run with its story beside `file`. If there is none, adds the story to `file` itself. `file` is
 * undefined if it could not be written.
 */
export async function explainFailure(
  found: Failure,
  file: string | undefined,
  options: ExplainOptions,
): Promise<ExplainedFailure> {
  const { terminal, scenario, out, shrinks, pool, seedLimitMillis, signal } = options;
  const explain = (failure: Failure): Promise<Failure> => findCause(failure, file, options);
  if (shrinks && file !== undefined && !signal.aborted) {
    const shrinking = { pool, seedLimitMillis, signal, original: file, explain };
    const small = await shrinkAndSave(terminal, scenario, found, shrinking).catch(ignoreTimeout);
    if (small?.smallFile !== undefined) return { ...small, file };
    options.recordings?.delete(file);
  }
  const failure = await withRunProgress(terminal, 'finding the cause', () => explain(found));
  if (file !== undefined && failure.story !== undefined) saveFailure(terminal, out, failure);
  return { failure, file, smallFile: undefined };
}

/** Returns the failure with its story. If its page needs a recording, the story comes from the same one. */
async function findCause(failure: Failure, file: string | undefined, options: ExplainOptions): Promise<Failure> {
  const { scenario, recordings, signal } = options;
  if (recordings === undefined || file === undefined || signal.aborted) return addStory(scenario, failure, signal);
  // The page reports this error later. The report matters more.
  const recording = await callFromEventLoop(() => precomputeRun(scenario, failure, () => {})).catch(() => undefined);
  if (recording?.story === undefined) return addStory(scenario, failure, signal);
  recordings.set(file, recording);
  return { ...failure, story: recording.story };
}
