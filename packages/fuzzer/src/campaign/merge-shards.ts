/**
 * Merges the shards of one or more campaigns. One campaign's result matches an unsharded campaign, except that the
 * limit on detailed failures per finding (`examinedPerTitle`) applies to each shard separately.
 */
import { isDeepStrictEqual } from 'node:util';
import { counted, NO_FAULTS, titleOf, type Commit, type Failure } from '@barksim/sim-core';
import { InputFileError } from '../failure/versioned-file.ts';
import { bySeed } from '../seeds/seed-sequence.ts';
import {
  CAMPAIGN_ENDS,
  CampaignTotals,
  keyOfFailure,
  type CampaignEnd,
  type CampaignFailure,
  type CampaignResult,
} from './campaign-result.ts';
import { readOutDirectories } from './out-directories.ts';
import { byProgress, isFinished, type CampaignIdentity, type ShardResult } from './shard-file.ts';

/** The shards that split one range of seeds on one version of the code. */
export interface MergedCampaign {
  readonly identity: CampaignIdentity;
  readonly commit: Commit | null;
  /** The commit's hash, or a hash of the code if it isn't all committed. */
  readonly version: string;
  readonly startedAt: string;
  readonly workers: number;
  readonly result: CampaignResult;
}

export interface MergedShards {
  /** Oldest first. Never empty. */
  readonly campaigns: readonly MergedCampaign[];
  /** The sum of all campaigns, plus the failures that only have a failure file. */
  readonly result: CampaignResult;
  /** Failure file paths, keyed by `keyOfFailure`. */
  readonly files: ReadonlyMap<string, string>;
}

type Attempt = ShardResult & { readonly file: string };

/**
 * Merges everything in the directories, and lists what they lack in `result.missing`. Throws InputFileError if there
 * are no shards, or if they can't be added up.
 */
export function mergeShards(directories: readonly string[]): MergedShards {
  const { shards, failureFiles, problems: missing } = readOutDirectories(directories);
  const attempts = Array.from(shards, ([file, shard]): Attempt => ({ ...shard, file })).sort(byStart);
  if (attempts.length === 0) throw new InputFileError(missing[0] ?? 'no shards to merge');
  checkCompatible(attempts);
  const groups = Map.groupBy(attempts, (each) => `${versionOf(each)} ${each.campaign.seeds} ${each.shard.count}`);
  const campaigns = Array.from(groups.values(), (group) => mergeCampaign(group, groups.size > 1, missing));
  checkDisjoint(campaigns);

  const wallMillis = campaigns.reduce((sum, { result }) => sum + result.wallMillis, 0);
  // Line numbers change between commits, so only the latest one's code coverage counts.
  const results = campaigns.map(({ version, result }) =>
    version === campaigns.at(-1)!.version ? result : { ...result, codeCoverage: undefined },
  );
  const sum = addResults(results, wallMillis);
  const files = new Map(attempts.flatMap((attempt) => [...attempt.files]));
  const failures = [...sum.failures];
  const reported = new Set(failures.map(keyOfFailure));
  for (const [file, failure] of failureFiles) {
    const found = campaignFailureOf(failure);
    // The search for harm saves a second file for a seed that is already reported.
    const isReported = reported.has(keyOfFailure(found)) || failures.some(({ seed }) => seed === failure.ruleSeed);
    if (failure.scenario !== sum.scenario) missing.push(`no shard for ${file}, a failure of ${failure.scenario}`);
    else if (!isReported) {
      failures.push(found);
      reported.add(keyOfFailure(found));
      files.set(keyOfFailure(found), file);
    }
  }
  const result = { ...sum, failures: withFirstStories(failures), ...(missing.length > 0 && { missing }) };
  return { campaigns, result, files };
}

function byStart(left: Attempt, right: Attempt): number {
  return Date.parse(left.startedAt) - Date.parse(right.startedAt);
}

/** Prefers the commit, because build output can differ between machines. */
function versionOf({ commit, code }: ShardResult): string {
  return commit?.isDirty === false ? commit.hash : code;
}

function campaignFailureOf(failure: Failure): CampaignFailure {
  const { seed, failingSeed, violation } = failure;
  const { property, eventIndex } = violation;
  return { seed: failingSeed?.seed ?? seed, property, title: titleOf(violation), eventIndex, failure };
}

function checkEqual(attempts: readonly Attempt[], what: string, valueOf: (attempt: Attempt) => unknown): void {
  const first = attempts[0]!;
  const other = attempts.find((each) => !isDeepStrictEqual(valueOf(each), valueOf(first)));
  if (other === undefined) return;
  const values = `${JSON.stringify(valueOf(first))} and ${JSON.stringify(valueOf(other))}`;
  throw new InputFileError(`cannot merge ${first.file} and ${other.file}: ${what} ${values}`);
}

function checkCompatible(attempts: readonly Attempt[]): void {
  checkEqual(attempts, 'their scenarios are', ({ campaign }) => campaign.scenario);
  checkEqual(attempts, 'their options are', ({ campaign }) => campaign.options);
  checkEqual(attempts, 'their --coverage settings are', ({ settings }) => 'coverage' in settings);
}

/** Throws if the same code ran a seed in two campaigns, because it would count twice. */
function checkDisjoint(campaigns: readonly MergedCampaign[]): void {
  const startsAfter = (one: string, other: string): boolean => {
    const [, last] = other.split('..');
    return last !== '' && BigInt(one.split('..')[0]!) > BigInt(last!);
  };
  for (const [at, { version, identity }] of campaigns.entries())
    for (const other of campaigns.slice(at + 1).filter((each) => each.version === version)) {
      const ranges = [identity.seeds, other.identity.seeds] as const;
      if (startsAfter(ranges[0], ranges[1]) || startsAfter(ranges[1], ranges[0])) continue;
      throw new InputFileError(
        `cannot merge two campaigns that overlap: their seeds are ${ranges.join(' and ')}, on the same code. ` +
          'Check that all shards of a campaign have the same --seeds and the same total in --shard',
      );
    }
}

/** Merges one campaign's attempts, and appends what it lacks to `missing`. */
function mergeCampaign(attempts: readonly Attempt[], isOneOfMany: boolean, missing: string[]): MergedCampaign {
  const first = attempts[0]!;
  const { campaign: identity, commit, startedAt } = first;
  const version = versionOf(first);
  const comparable = attempts.filter(({ campaign }) => campaign.firstFingerprint !== null);
  const difference = 'their code differs or is nondeterministic. The same seed gave different runs, with fingerprints';
  checkEqual(comparable, difference, ({ campaign }) => campaign.firstFingerprint);

  const byNumber = Map.groupBy(attempts, ({ shard }) => shard.number);
  const shards = Array.from(byNumber.values(), (group) => chooseAttempt(group, missing)).sort(
    (left, right) => left.shard.number - right.shard.number,
  );
  const { count } = first.shard;
  const where = isOneOfMany ? ` (seeds ${identity.seeds}, code ${version.slice(0, 10)})` : '';
  const absent = Array.from({ length: count }, (_, index) => index + 1).filter((number) => !byNumber.has(number));
  if (absent.length > 0)
    missing.push(`missing shards ${absent.map((number) => `${number}/${count}`).join(', ')}${where}`);
  for (const { shard, result } of shards.filter((each) => !isFinished(each)))
    missing.push(`shard ${shard.number}/${count} is unfinished after ${counted(result.seedsRun, 'seed')}${where}`);

  const results = shards.map(({ result }) => result);
  // All shards have the same first run.
  const stopped = results.find(({ endedBy }) => endedBy === 'first-run');
  const result = stopped ?? addResults(results, Math.max(...results.map(({ wallMillis }) => wallMillis)));
  const workers = shards.reduce((sum, shard) => sum + shard.workers, 0);
  return { identity, commit, version, startedAt, workers, result };
}

/** Returns one attempt's totals, preferably a finished one's, with the findings of all attempts at that shard. */
function chooseAttempt(attempts: readonly Attempt[], missing: string[]): Attempt {
  const sorted = attempts.toSorted(byProgress);
  const chosen = sorted.findLast(isFinished) ?? sorted.at(-1)!;
  const other = sorted.find(
    ({ code, settings }) => code !== chosen.code || !isDeepStrictEqual(settings, chosen.settings),
  );
  if (other !== undefined)
    missing.push(`${chosen.file} and ${other.file} are the same shard with different code or options; delete one`);
  const results = sorted.map(({ result }) => result);
  const failures = withoutRepeats(
    results.flatMap((each) => each.failures),
    keyOfFailure,
  );
  const undecided = withoutRepeats(
    results.flatMap((each) => each.undecided),
    ({ seed }) => seed,
  );
  const nondeterministic = withoutRepeats(
    results.flatMap((each) => each.nondeterministic),
    ({ seed }) => seed,
  );
  return { ...chosen, result: { ...chosen.result, failures, undecided, nondeterministic } };
}

/** Keeps the last item with each key. */
function withoutRepeats<Item>(items: readonly Item[], keyOf: (item: Item) => string): Item[] {
  return [...new Map(items.map((item) => [keyOf(item), item])).values()];
}

function addResults(results: readonly CampaignResult[], wallMillis: number): CampaignResult {
  const totals = new CampaignTotals();
  for (const result of results) {
    totals.add(result);
    totals.nondeterministic.push(...result.nondeterministic);
    totals.verifiedSeeds += result.verifiedSeeds;
  }
  // Every shard repeats the fault-free run, and a later commit can repeat any seed.
  const failures = withoutRepeats(
    results.flatMap((each) => each.failures),
    keyOfFailure,
  );
  for (const seeds of [failures, totals.undecided, totals.nondeterministic]) seeds.sort(bySeed);
  failures.sort((left, right) => Number(right.seed === NO_FAULTS) - Number(left.seed === NO_FAULTS));
  [totals.broken] = results.flatMap(({ broken }) => broken ?? []).sort(bySeed);
  // An unfinished shard is reported as missing, because the merge itself wasn't interrupted.
  const ends = results.map(({ endedBy }): CampaignEnd => (endedBy === 'interrupted' ? 'time' : endedBy));
  const endedBy = CAMPAIGN_ENDS.findLast((end) => ends.includes(end))!;
  return { ...totals.result(results[0]!.scenario, endedBy, wallMillis), failures };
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
