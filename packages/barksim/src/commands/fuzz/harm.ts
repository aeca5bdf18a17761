/** The step of `fuzz` that goes from a broken rule to its harm. */
import { withStory } from '@barksim/debugger';
import { mayLeadToHarm, searchHarm, type CampaignResult } from '@barksim/fuzzer';
import { ignoreTimeout } from '@barksim/project';
import { callFromEventLoop, type Scenario } from '@barksim/sim-core';
import { failuresByTitle, type HarmReport } from '../../output/campaign-report.ts';
import { saveFailure } from '../../output/out-directory.ts';
import { createHarmProgress, withProgress } from '../../output/progress.ts';
import type { Terminal } from '../../output/terminal.ts';
import { saveShrunk, shrinkWithProgress } from '../shrink.ts';

interface HarmOptions {
  readonly out: string;
  readonly seedLimitMillis: number | undefined;
  readonly signal: AbortSignal;
}

/**
 * Saves and shrinks the run that it finds. Returns undefined if the campaign has found harm itself, or no broken rule.
 */
export async function findHarm(
  terminal: Terminal,
  scenario: Scenario,
  result: CampaignResult,
  { out, ...limits }: HarmOptions,
): Promise<HarmReport | undefined> {
  const failures = failuresByTitle(result).flatMap(([first]) => first.failure ?? []);
  const broken = failures.find((failure) => mayLeadToHarm(scenario, failure));
  if (broken === undefined || failures.some(({ violation }) => violation.harm !== undefined)) return undefined;
  const { runs, failure, problem } = await withProgress(createHarmProgress(terminal), (onProgress) =>
    searchHarm(scenario, broken, { ...limits, onProgress }),
  );
  const rule = broken.violation.property;
  if (failure === undefined) return { rule, runs, found: undefined, problem };
  const told = await callFromEventLoop(() => withStory(scenario, failure));
  const file = saveFailure(terminal, out, told);
  const small = await shrinkWithProgress(terminal, scenario, told, limits).catch(ignoreTimeout);
  const smallFile = file === undefined ? undefined : small && saveShrunk(terminal, file, small);
  return { rule, runs, found: { failure: smallFile === undefined ? told : small!, file, smallFile } };
}
