/** `barksim merge <directories..>`: combines the results of a sharded campaign into one report. */
import fs from 'node:fs';
import {
  keyOfFailure,
  mergeShards,
  readFailureFile,
  readShardFiles,
  shrunkFileOf,
  withCampaignGaps,
} from '@barksim/fuzzer';
import { UsageError } from '@barksim/project';
import { CampaignReports, REPORT_OPTIONS } from '../cli/campaign-reports/campaign-reports.ts';
import { defineCommand } from '../cli/command.ts';
import { SCENARIO_OPTIONS, withScenarioOptions } from '../cli/named-scenario.ts';
import { findScenarioOfFile } from '../project/catalog.ts';
import { currentCommit } from '../project/commit.ts';

export const mergeCommand = defineCommand({
  positionals: {
    directories: { type: 'string', array: true, demandOption: true, describe: 'The --out directories of all shards' },
  },
  options: { ...REPORT_OPTIONS, ...SCENARIO_OPTIONS },
  examples: [
    ['$0 merge shards/*', 'Combine all shards into one report'],
    ['$0 merge shards/* --reporter github', 'Report the result in a GitHub Actions job'],
  ],
  async execute(context, args) {
    const { terminal, ...catalog } = await withScenarioOptions(context, args);
    const reports = new CampaignReports(terminal, args);
    const shards = new Map(args.directories.flatMap((directory) => [...readShardFiles(directory)]));
    const { campaign, ...merged } = mergeShards(shards);
    const candidates = Array.from(merged.files, ([key, file]) => [key, shrunkFileOf(file)] as const);
    const smallFiles = new Map(candidates.filter(([, file]) => fs.existsSync(file)));
    const failures = merged.result.failures.map((each) => {
      const file = smallFiles.get(keyOfFailure(each));
      return file === undefined ? each : { ...each, failure: readFailureFile(file) };
    });
    const { scenario } = await findScenarioOfFile(catalog, campaign.scenario).catch((error: unknown) => {
      throw error instanceof UsageError ? new UsageError(`cannot merge the campaign: ${error.message}`) : error;
    });
    return reports.report(scenario, {
      ...merged,
      result: withCampaignGaps(scenario, { ...merged.result, failures }),
      smallFiles,
      saved: [],
      commit: failures.find(({ failure }) => failure?.commit)?.failure?.commit ?? currentCommit(),
      options: campaign.options,
    });
  },
});
