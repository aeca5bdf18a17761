/** Prepares a failure for the `fuzz` report by shrinking it and finding the events that explain it. */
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
  /** The directory for failure files. */
  readonly out: string;
  readonly shrinks: boolean;
  /** Collects data for HTML reports, keyed by unshrunk failure file. Undefined if no report needs it. */
  readonly recordings: Map<string, Recording> | undefined;
  /** The campaign's threads, which are reused for shrinking. */
  readonly pool: WorkerPool | undefined;
  readonly seedLimitMillis: number | undefined;
  readonly signal: AbortSignal;
}

/**
 * Shrinks a failure, finds the events that explain it, and saves the result next to `file`. If the failure isn't
 * shrunk, it updates `file` instead. `file` is undefined if the original could not be saved.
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

/** Adds the events that explain a failure. If `recordings` is set, also collects data for the HTML report. */
async function findCause(failure: Failure, file: string | undefined, options: ExplainOptions): Promise<Failure> {
  const { scenario, recordings, signal } = options;
  // Starvation can only be found in a run of its own.
  const needsOwnRun = failure.plan.liveness !== undefined;
  if (recordings === undefined || file === undefined || needsOwnRun || signal.aborted)
    return addStory(scenario, failure, signal);
  // Don't let an error block the report. It will come up again when the page is written.
  const recording = await callFromEventLoop(() => precomputeRun(scenario, failure, () => {})).catch(() => undefined);
  if (recording?.story === undefined) return addStory(scenario, failure, signal);
  recordings.set(file, recording);
  return { ...failure, story: recording.story };
}
