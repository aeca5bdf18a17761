/** Checks whether a rule violation found by `fuzz` leads to user-visible harm, such as data loss. */
import { mayLeadToHarm, searchHarm, type CampaignResult } from '@barksim/fuzzer';
import { failuresByTitle, type HarmReport } from '../../output/campaign-report.ts';
import { saveFailure } from '../../output/out-directory.ts';
import { createHarmProgress, withProgress } from '../../output/progress.ts';
import { explainFailure, type ExplainOptions } from './explain-failure.ts';

/**
 * Searches for a run in which a broken internal invariant leads to user-visible harm, such as data loss, then saves and
 * shrinks it. Returns undefined if one of the campaign's failures is already user-visible, or if none of them could
 * lead to one that is. `explained` holds the campaign's failures after shrinking.
 */
export async function findHarm(
  result: CampaignResult,
  explained: CampaignResult['failures'],
  options: ExplainOptions,
): Promise<HarmReport | undefined> {
  const { terminal, scenario, out, seedLimitMillis, signal } = options;
  const failures = failuresByTitle(result).flatMap(([first]) => first.failure ?? []);
  const broken = failures.find((failure) => mayLeadToHarm(scenario, failure));
  if (broken === undefined || failures.some(({ violation }) => violation.harm !== undefined)) return undefined;
  const shrunk = explained[result.failures.findIndex((each) => each.failure === broken)]!.failure;
  const { runs, failure, problem } = await withProgress(createHarmProgress(terminal), (onProgress) =>
    searchHarm(scenario, broken, { shrunk, seedLimitMillis, signal, onProgress }),
  );
  const search = { rule: broken.violation.property, seed: broken.seed, runs };
  if (failure === undefined) return { ...search, found: undefined, problem };
  return { ...search, found: await explainFailure(failure, saveFailure(terminal, out, failure), options) };
}
