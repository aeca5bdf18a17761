/** The step of `fuzz` that turns a saved failure into the one that its report shows. */
import type { WorkerPool } from '@barksim/fuzzer';
import { ignoreTimeout } from '@barksim/project';
import type { Failure, Scenario } from '@barksim/sim-core';
import type { ExplainedFailure } from '../../output/campaign-report.ts';
import { saveFailure } from '../../output/out-directory.ts';
import { withRunProgress } from '../../output/progress.ts';
import type { Terminal } from '../../output/terminal.ts';
import { addStory } from '../../runs/runs.ts';
import { saveShrunk, shrinkWithProgress } from '../shrink.ts';

export interface ExplainOptions {
  readonly terminal: Terminal;
  readonly scenario: Scenario;
  /** The directory of the failure files. */
  readonly out: string;
  readonly shrinks: boolean;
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
  { terminal, scenario, out, shrinks, ...shrinking }: ExplainOptions,
): Promise<ExplainedFailure> {
  if (shrinks && file !== undefined && !shrinking.signal.aborted) {
    const small = await shrinkWithProgress(terminal, scenario, found, shrinking).catch(ignoreTimeout);
    const smallFile = small && saveShrunk(terminal, file, small);
    if (smallFile !== undefined) return { failure: small!, file, smallFile };
  }
  const failure = await withRunProgress(terminal, 'finding the cause', () =>
    addStory(scenario, found, shrinking.signal),
  );
  if (file !== undefined && failure.story !== undefined) saveFailure(terminal, out, failure);
  return { failure, file, smallFile: undefined };
}
