/** The step of `fuzz` that goes from a broken rule to its harm. */
import { mayLeadToHarm, searchHarm, type CampaignResult } from '@barksim/fuzzer';
import { failuresByTitle, type HarmReport } from '../../output/campaign-report.ts';
import { saveFailure } from '../../output/out-directory.ts';
import { createHarmProgress, withProgress } from '../../output/progress.ts';
import { explainFailure, type ExplainOptions } from './explain-failure.ts';

/**
 * Saves and shrinks the run that it finds. Returns undefined if the campaign has found harm itself, or no broken rule.
 */
export async function findHarm(result: CampaignResult, options: ExplainOptions): Promise<HarmReport | undefined> {
  const { terminal, scenario, out, seedLimitMillis, signal } = options;
  const failures = failuresByTitle(result).flatMap(([first]) => first.failure ?? []);
  const broken = failures.find((failure) => mayLeadToHarm(scenario, failure));
  if (broken === undefined || failures.some(({ violation }) => violation.harm !== undefined)) return undefined;
  const { runs, failure, problem } = await withProgress(createHarmProgress(terminal), (onProgress) =>
    searchHarm(scenario, broken, { seedLimitMillis, signal, onProgress }),
  );
  const rule = broken.violation.property;
  if (failure === undefined) return { rule, runs, found: undefined, problem };
  return { rule, runs, found: await explainFailure(failure, saveFailure(terminal, out, failure), options) };
}
