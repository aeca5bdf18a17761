/** `barksim merge <directories..>`: combines the results of sharded campaigns into one report. */
import {
  keyOfFailure,
  mergeShards,
  shrunkFileOf,
  tryReadFailureFile,
  verdictOf,
  withCampaignGaps,
  type CampaignResult,
  type MergedCampaign,
} from '@barksim/fuzzer';
import { UsageError } from '@barksim/project';
import type { Scenario } from '@barksim/sim-core';
import { CampaignReports, REPORT_OPTIONS } from '../cli/campaign-reports/campaign-reports.ts';
import { defineCommand } from '../cli/command.ts';
import { SCENARIO_OPTIONS, withScenarioOptions } from '../cli/named-scenario.ts';
import { historyOf } from '../output/campaign-history.ts';
import { printProblem } from '../output/terminal.ts';
import { findScenarioOfFile } from '../project/catalog.ts';

export const mergeCommand = defineCommand({
  positionals: {
    directories: { type: 'string', array: true, demandOption: true, describe: 'The --out directories of all shards' },
  },
  options: { ...REPORT_OPTIONS, ...SCENARIO_OPTIONS },
  examples: [
    ['$0 merge shards/*', 'Combine all shards into one report'],
    ['$0 merge nights/*/*', 'Add up several campaigns, and show when each finding was seen'],
    ['$0 merge shards/* --reporter github', 'Report the result in a GitHub Actions job'],
  ],
  async execute(context, args) {
    const { terminal, ...catalog } = await withScenarioOptions(context, args);
    const reports = new CampaignReports(terminal, args);
    const { campaigns, result, files } = mergeShards(args.directories);
    for (const { warning } of campaigns) if (warning !== undefined) printProblem(terminal, warning);
    const latest = campaigns.at(-1)!;
    const smallFiles = new Map<string, string>();
    const failures = result.failures.map((each) => {
      const file = files.get(keyOfFailure(each));
      const small = file === undefined ? undefined : tryReadFailureFile(shrunkFileOf(file));
      if (small === undefined) return each;
      smallFiles.set(keyOfFailure(each), shrunkFileOf(file!));
      return { ...each, failure: small };
    });
    const { scenario } = await findScenarioOfFile(catalog, latest.identity.scenario).catch((error: unknown) => {
      throw error instanceof UsageError ? new UsageError(`cannot merge the campaign: ${error.message}`) : error;
    });
    return reports.report(scenario, {
      result: withLatestGaps(scenario, { ...result, failures }, campaigns),
      files,
      smallFiles,
      saved: [],
      commit: latest.commit ?? undefined,
      options: latest.identity.options,
      workers: latest.workers,
      history: campaigns.length > 1 ? historyOf(campaigns) : undefined,
    });
  },
});

/** Adds what the latest code left untested. Earlier commits can't make up for that. */
function withLatestGaps(scenario: Scenario, sum: CampaignResult, campaigns: readonly MergedCampaign[]): CampaignResult {
  if (!['pass', 'inconclusive'].includes(verdictOf(sum))) return sum;
  const latest = campaigns.filter(({ version }) => version === campaigns.at(-1)!.version);
  const checked = latest.map(({ result }) => withCampaignGaps(scenario, result));
  const { gaps, untried } = checked.findLast((result) => result.gaps.length > 0) ?? checked.at(-1)!;
  return { ...sum, gaps, ...(untried !== undefined && { untried }) };
}
