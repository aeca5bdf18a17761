/**
 * Merges a campaign's shards. The result matches an unsharded campaign, except that the limit on detailed failures per
 * finding (`examinedPerTitle`) applies to each shard separately.
 */
import { isDeepStrictEqual } from 'node:util';
import { NO_FAULTS } from '@barksim/sim-core';
import { InputFileError } from '../failure/versioned-file.ts';
import { bySeed } from '../seeds/seed-sequence.ts';
import { CAMPAIGN_ENDS, CampaignTotals, type CampaignFailure, type CampaignResult } from './campaign-result.ts';
import type { ShardResult } from './shard-file.ts';

/** Merges shards, keyed by file name. Throws InputFileError unless they make up exactly one complete campaign. */
export function mergeShards(shards: ReadonlyMap<string, ShardResult>): Omit<ShardResult, 'shard'> {
  const all = [...shards.values()];
  const [first] = all;
  if (first === undefined) throw new InputFileError('no shards to merge');
  checkSameCampaign(shards);
  checkComplete(shards, first.shard.count);
  return {
    campaign: first.campaign,
    workers: all.reduce((sum, { workers }) => sum + workers, 0),
    result: mergeResults(all.map(({ result }) => result)),
    files: new Map(all.flatMap(({ files }) => [...files])),
  };
}

function checkSameCampaign(shards: ReadonlyMap<string, ShardResult>): void {
  const [[firstFile, first], ...others] = [...shards] as [[string, ShardResult], ...[string, ShardResult][]];
  for (const [file, { campaign, shard, result }] of others) {
    const check = (what: string, one: unknown, other: unknown): void => {
      if (isDeepStrictEqual(one, other)) return;
      const values = `${JSON.stringify(one)} and ${JSON.stringify(other)}`;
      throw new InputFileError(`${firstFile} and ${file} are not from the same campaign: ${what} ${values}`);
    };
    check('their scenarios are', first.campaign.scenario, campaign.scenario);
    check('their seeds are', first.campaign.seeds, campaign.seeds);
    check('their options are', first.campaign.options, campaign.options);
    check('their --coverage settings are', first.result.codeCoverage !== undefined, result.codeCoverage !== undefined);
    check('their shard counts are', first.shard.count, shard.count);
    const one = first.campaign.firstFingerprint;
    const other = campaign.firstFingerprint;
    if (one !== null && other !== null)
      check(
        'their code differs or is nondeterministic. The same seed gave different runs, with fingerprints',
        one,
        other,
      );
  }
}

function checkComplete(shards: ReadonlyMap<string, ShardResult>, total: number): void {
  const files = new Map<number, string>();
  for (const [file, { shard }] of shards) {
    const other = files.get(shard.number);
    if (other !== undefined) throw new InputFileError(`${other} and ${file} are both shard ${shard.number}`);
    files.set(shard.number, file);
  }
  const missing = Array.from({ length: total }, (_, index) => index + 1).filter((number) => !files.has(number));
  if (missing.length === 0) return;
  const names = missing.map((number) => `${number}/${total}`).join(', ');
  throw new InputFileError(`missing shards ${names}: add their directories, or run them again`);
}

/** Sums the shards' results, taking the wall-clock time from the slowest shard. */
function mergeResults(shards: readonly CampaignResult[]): CampaignResult {
  // All shards have the same first run.
  const stopped = shards.find(({ endedBy }) => endedBy === 'first-run');
  if (stopped !== undefined) return stopped;
  const totals = new CampaignTotals();
  totals.gaps.push(...shards[0]!.gaps);
  for (const shard of shards) {
    totals.add({ ...shard, gaps: [] });
    totals.nondeterministic.push(...shard.nondeterministic);
    totals.verifiedSeeds += shard.verifiedSeeds;
  }
  for (const seeds of [totals.undecided, totals.nondeterministic]) seeds.sort(bySeed);
  const isOfFirstRun = ({ seed }: CampaignFailure): boolean => seed === NO_FAULTS;
  const ofSeeds = shards.flatMap(({ failures }) => failures.filter((each) => !isOfFirstRun(each))).sort(bySeed);
  totals.failures.push(...withFirstStories([...shards[0]!.failures.filter(isOfFirstRun), ...ofSeeds]));
  [totals.broken] = shards.flatMap(({ broken }) => broken ?? []).sort(bySeed);
  const endedBy = CAMPAIGN_ENDS.findLast((end) => shards.some((shard) => shard.endedBy === end))!;
  return totals.result(shards[0]!.scenario, endedBy, Math.max(...shards.map(({ wallMillis }) => wallMillis)));
}

/** Removes `story` from all but the first failure of each finding, since every shard may have generated one. */
function withFirstStories(failures: readonly CampaignFailure[]): CampaignFailure[] {
  const titlesWithStory = new Set<string>();
  return failures.map((found) => {
    const { failure, title } = found;
    if (failure?.story === undefined) return found;
    if (!titlesWithStory.has(title)) {
      titlesWithStory.add(title);
      return found;
    }
    const { story: _story, ...rest } = failure;
    return { ...found, failure: rest };
  });
}
