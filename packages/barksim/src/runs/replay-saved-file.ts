/** Replays a saved failure file, whose scenario may have changed in the meantime. */
import { adaptFailure, describeError, InputFileError, readFailureFile, replaceFailureFile } from '@barksim/fuzzer';
import { UndecidedFailureError, UsageError } from '@barksim/project';
import { ENGINE_VERSION, ScenarioError, type Failure, type Scenario } from '@barksim/sim-core';
import { accessOrRefuse } from '../output/out-directory.ts';
import { describeOutdated } from '../output/replay-text.ts';
import { replayAndSearch, type Limiter, type SearchedReplay } from './replay-and-search.ts';

interface SavedFileReplay extends SearchedReplay {
  readonly isOutdated: boolean;
  /** Tells the user that the file is outdated, or has just been renewed. */
  readonly warning?: string;
}

/**
 * Rejects with UsageError if the file is broken or doesn't fit the scenario. Also rejects if a check can't reach a
 * verdict, unless `allowsUndecided` is set. A file from another engine version that passes is only flagged, so that an
 * upgrade doesn't fail a test suite. `BARKSIM_RENEW=1` renews it instead.
 */
export async function replaySavedFile(
  scenario: Scenario,
  file: string,
  limit: Limiter,
  { allowsUndecided = false } = {},
): Promise<SavedFileReplay> {
  let saved: Failure;
  try {
    saved = readFailureFile(file);
  } catch (error) {
    if (error instanceof InputFileError) throw new UsageError(`${error.message}. Restore the file, or delete it.`);
    throw error;
  }
  const outdated = (why: string, remedy: string): string =>
    `${file} is outdated: ${scenario.name} ${why}. ${remedy}, or delete the file.`;
  let failure: Failure;
  try {
    failure = adaptFailure(scenario, saved);
  } catch (error) {
    const [reason] = (error instanceof ScenarioError ? error.problem : describeError(error)).split('\n');
    throw new UsageError(outdated(`cannot run its plan (${reason})`, 'Correct the plan'));
  }
  const searched = await replayAndSearch(scenario, failure, limit);
  const { replay, similar } = searched;
  const passes = replay.failure === undefined && replay.divergence === undefined && similar === undefined;
  if (passes && replay.outcome === 'unchecked')
    throw new UsageError(
      outdated(`no longer checks '${failure.violation.property}'`, 'Restore the check, update its name in the file'),
    );
  if (passes && replay.outcome === 'inconclusive' && !allowsUndecided)
    throw new UndecidedFailureError(
      `cannot tell whether ${file} still fails, because a check is undecided: ${replay.report.inconclusive.join('; ')}`,
    );
  if (!passes || replay.outcome !== 'outdated') return { ...searched, isOutdated: false };
  if (!isRenewalRequested()) return { ...searched, isOutdated: true, warning: describeOutdated(file) };
  renewFile(file);
  const warning = `BARKSIM_RENEW marked ${file} as current, without checking that it would still catch its bug`;
  return { ...searched, isOutdated: false, warning };
}

function isRenewalRequested(): boolean {
  const { BARKSIM_RENEW: value = '' } = process.env;
  if (!['', '0', '1'].includes(value)) throw new UsageError(`invalid BARKSIM_RENEW "${value}": expected 1 or 0`);
  return value === '1';
}

/**
 * Marks a file with the current engine version, and replaces its story if one is given. Its run never changes, because
 * a new run that fails the same check may come from another bug.
 */
export function renewFile(file: string, story?: Failure['story']): void {
  accessOrRefuse(`cannot renew ${file}`, () =>
    replaceFailureFile(file, { ...readFailureFile(file), engine: ENGINE_VERSION, ...(story && { story }) }),
  );
}
