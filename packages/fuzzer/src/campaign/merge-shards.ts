/**
 * Merges the shards of one or more campaigns. One campaign's result matches an unsharded campaign, except that the
 * limit on detailed failures per finding (`examinedPerTitle`) applies to each shard separately.
 */
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { counted, NO_FAULTS, titleOf, type Commit, type Failure } from '@barksim/sim-core';
import { InputFileError } from '../failure/versioned-file.ts';
import type { SeedOptions } from '../seed-options.ts';
import { bySeed, isNamedSeed } from '../seeds/seed-sequence.ts';
import {
  CAMPAIGN_ENDS,
  CampaignTotals,
  keyOfFailure,
  verdictOf,
  type CampaignEnd,
  type CampaignFailure,
  type CampaignResult,
} from './campaign-result.ts';
import { readOutDirectories } from './out-directories.ts';
import {
  byProgress,
  byStart,
  isFinished,
  listChanges,
  type CampaignIdentity,
  type Change,
  type ShardResult,
} from './shard-file.ts';

/** The shards that split one range of seeds, with the same code and options. */
export interface MergedCampaign {
  readonly identity: CampaignIdentity;
  readonly commit: Commit | null;
  /** The commit's hash, or a hash of the code if it isn't all committed. */
  readonly version: string;
  readonly startedAt: string;
  readonly settings: ShardResult['settings'];
  readonly workers: number;
  /** Names build output or a variable that differed between the shards. */
  readonly warning: string | undefined;
  /** Only has the findings if the campaign is left out of the totals. */
  readonly result: CampaignResult;
}

export interface MergedShards {
  /** Oldest first. Never empty. */
  readonly campaigns: readonly MergedCampaign[];
  /** The sum of the campaigns. */
  readonly result: CampaignResult;
  /** Failure file paths, keyed by `keyOfFailure`. */
  readonly files: ReadonlyMap<string, string>;
}

type Attempt = ShardResult & { readonly file: string };

/**
 * Merges everything in the directories. `result.missing` lists what they lack, and what can't be added to the totals.
 * Throws InputFileError if there are no shards.
 */
export function mergeShards(directories: readonly string[]): MergedShards {
  const { shards, failureFiles, problems: missing } = readOutDirectories(directories);
  const attempts = Array.from(shards, ([file, shard]): Attempt => ({ ...shard, file })).sort(byStart);
  for (const [file, failure] of failureFiles) {
    const owner = findOwner(attempts, file, failure);
    if (owner !== undefined) attempts[attempts.indexOf(owner)] = withFailureFile(owner, file, failure);
    else missing.push(`no shard for ${file}, a failure of ${failure.scenario} (${titleOf(failure.violation)})`);
  }
  if (attempts.length === 0) throw new InputFileError(missing.join('. ') || 'no shards to merge');
  const campaigns = mergeCampaigns(attempts, missing);

  const wallMillis = campaigns.reduce((sum, { result }) => sum + result.wallMillis, 0);
  // Line numbers change between commits, so only the latest one's code coverage counts.
  const results = campaigns.map(({ version, result }) =>
    version === campaigns.at(-1)!.version ? result : { ...result, codeCoverage: undefined },
  );
  const sum = addResults(results, wallMillis);
  const files = new Map(
    attempts.filter(({ campaign }) => campaign.scenario === sum.scenario).flatMap((attempt) => [...attempt.files]),
  );
  const result = { ...sum, failures: withFirstStories(sum.failures), ...(missing.length > 0 && { missing }) };
  return { campaigns, result, files };
}

/** Prefers the commit, because build output can differ between machines. */
function versionOf({ commit, code }: ShardResult): string {
  return commit?.isDirty === false ? commit.hash : code;
}

/** Returns the attempt that most likely saved a failure file that no shard lists. */
function findOwner(attempts: readonly Attempt[], file: string, failure: Failure): Attempt | undefined {
  const ofScenario = attempts.filter(({ campaign }) => campaign.scenario === failure.scenario);
  const neighbors = ofScenario.filter((attempt) => path.dirname(attempt.file) === path.dirname(file));
  const candidates = neighbors.length > 0 ? neighbors : ofScenario;
  return candidates.findLast(({ commit }) => commit?.hash === failure.commit?.hash) ?? candidates.at(-1);
}

function withFailureFile(attempt: Attempt, file: string, failure: Failure): Attempt {
  const { property, eventIndex } = failure.violation;
  const seed = failure.ruleSeed ?? failure.failingSeed?.seed ?? failure.seed;
  const found = { seed, property, title: titleOf(failure.violation), eventIndex, failure, options: optionsOf(failure) };
  const { result, files } = attempt;
  if (files.has(keyOfFailure(found))) return attempt;
  return {
    ...attempt,
    result: { ...result, failures: [...result.failures, found] },
    files: new Map(files).set(keyOfFailure(found), file),
  };
}

function optionsOf({ seed, failingSeed = { seed }, ruleSeed, options: { bug, strict } }: Failure): SeedOptions {
  const { seed: _seed, ...options } = failingSeed;
  return { ...options, strict, ...(bug !== null && { bug }), ...(ruleSeed !== undefined && { onlyHarm: true }) };
}

/** Groups the attempts into campaigns. If two campaigns can't be added up, only the newer one counts in the totals. */
function mergeCampaigns(attempts: readonly Attempt[], missing: string[]): MergedCampaign[] {
  const groups = [...Map.groupBy(attempts, keyOfCampaign).values()];
  const all = groups.map((group) => mergeCampaign(group, groups.length > 1, missing));
  const latest = all.at(-1)!.identity;
  const campaigns: MergedCampaign[] = [];
  const included: MergedCampaign[] = [];
  for (const [at, campaign] of [...all.entries()].toReversed()) {
    const { identity, result } = campaign;
    const conflict = included.map((newer) => findConflict(campaign, newer)).find(Boolean);
    if (conflict === undefined) {
      included.push(campaign);
      campaigns.unshift(campaign);
      continue;
    }
    const seeds = counted(result.seedsRun, 'seed');
    const problem = `the totals leave out the campaign of ${groups[at]![0]!.file} (${seeds}), because ${conflict}`;
    if (identity.scenario !== latest.scenario) {
      missing.push(`${problem}. Its result: ${summarize(result)}. Merge it separately for a full report`);
      continue;
    }
    missing.push(problem);
    const failures = result.failures.map((failure) => ({ options: identity.options, ...failure }));
    campaigns.unshift({ ...campaign, result: findingsOf({ ...result, failures }) });
  }
  return campaigns;
}

function keyOfCampaign(attempt: Attempt): string {
  const { scenario, seeds, options } = attempt.campaign;
  const { shard, settings } = attempt;
  return JSON.stringify([scenario, versionOf(attempt), seeds, shard.count, options, settings]);
}

/** Returns the reason why two campaigns can't be added up, if there is one. */
function findConflict(older: MergedCampaign, newer: MergedCampaign): string | undefined {
  const { scenario, options, seeds } = older.identity;
  const other = newer.identity;
  if (scenario !== other.scenario) return `its scenario is ${scenario}, not ${other.scenario}`;
  if (!isDeepStrictEqual(options, other.options))
    return `its options are ${JSON.stringify(options)}, not ${JSON.stringify(other.options)}`;
  const names = Object.keys({ ...older.settings, ...newer.settings });
  const different = names.filter((name) => older.settings[name] !== newer.settings[name]);
  if (different.length > 0) return `it differs from a newer campaign in ${different.join(' and ')}`;
  const isDisjoint = startsAfter(seeds, other.seeds) || startsAfter(other.seeds, seeds);
  if (older.version !== newer.version || isDisjoint) return undefined;
  return (
    `its seeds ${seeds} overlap ${other.seeds} on the same code. ` +
    'Check that all shards of a campaign have the same --seeds and the same total in --shard'
  );
}

function startsAfter(range: string, other: string): boolean {
  const [, last] = other.split('..');
  return last !== '' && BigInt(range.split('..')[0]!) > BigInt(last!);
}

function summarize(result: CampaignResult): string {
  const titles = [...new Set(result.failures.map(({ title }) => title))];
  return titles.length === 0 ? verdictOf(result) : `${verdictOf(result)} (${titles.join('; ')})`;
}

/** Merges one campaign's attempts, and appends what it lacks to `missing`. */
function mergeCampaign(all: readonly Attempt[], isOneOfMany: boolean, missing: string[]): MergedCampaign {
  const attempts = all.map((attempt) => withoutResolvedError(attempt, all));
  const first = attempts[0]!;
  const { campaign: identity, commit, startedAt, settings } = first;
  const version = versionOf(first);
  const [reference, ...comparable] = attempts.filter(({ campaign }) => campaign.firstFingerprint !== null);
  const other = comparable.find(({ campaign }) => campaign.firstFingerprint !== reference!.campaign.firstFingerprint);
  if (other !== undefined)
    missing.push(
      `the first seed ran differently for ${reference!.file} and ${other.file}, ` +
        'so their code differs or is nondeterministic',
    );

  const byNumber = Map.groupBy(attempts, ({ shard }) => shard.number);
  const shards = Array.from(byNumber.values(), (group) => chooseAttempt(group, missing)).sort(
    (left, right) => left.shard.number - right.shard.number,
  );
  const conflict = describeDifferences(shards, ({ mayBeIncidental }) => !mayBeIncidental);
  if (conflict !== undefined)
    missing.push(`${conflict}; make the shards match, delete their old results, and run them again`);
  const incidental = describeDifferences(shards, ({ mayBeIncidental }) => mayBeIncidental);
  const warning = incidental && `${incidental}. If that affects the scenario, make the shards match and run them again`;
  const { count } = first.shard;
  const where = isOneOfMany ? ` (seeds ${identity.seeds}, code ${version.slice(0, 10)})` : '';
  const absent = Array.from({ length: count }, (_, index) => index + 1).filter((number) => !byNumber.has(number));
  const names = absent.map((number) => `${number}/${count}`).join(', ');
  if (absent.length > 0) missing.push(`missing shards ${names}${where}; pass every shard's --out directory`);
  for (const { shard, result } of shards.filter((each) => !isFinished(each)))
    missing.push(
      `shard ${shard.number}/${count} is unfinished after ${counted(result.seedsRun, 'seed')}${where}; ` +
        'run the same command again to resume it',
    );

  // All shards have the same first run, so it only counts once.
  const included = withoutRepeats(shards, ({ result, file }) => (result.endedBy === 'first-run' ? '' : file));
  const findings = attempts.filter((each) => !included.includes(each)).map(({ result }) => findingsOf(result));
  const results = [...findings, ...included.map(({ result }) => result)];
  const result = addResults(results, Math.max(...results.map(({ wallMillis }) => wallMillis)));
  const workers = shards.reduce((sum, shard) => sum + shard.workers, 0);
  return {
    identity,
    commit,
    version,
    startedAt,
    settings,
    workers,
    result,
    warning,
  };
}

/** Treats a broken attempt as an interrupted one if another attempt has since run the seed that it stopped at. */
function withoutResolvedError(attempt: Attempt, all: readonly Attempt[]): Attempt {
  const { shard, result, namedSeeds } = attempt;
  if (result.broken === undefined) return attempt;
  const { seed } = result.broken;
  const isPast = (other: Attempt): boolean => {
    if (seed === NO_FAULTS) return isFinished(other) && other.result.broken === undefined;
    return isNamedSeed(seed) ? other.namedSeeds.length > namedSeeds.length : other.result.seedsRun > result.seedsRun;
  };
  const isResolved = all.some((other) => other.shard.number === shard.number && isPast(other));
  return isResolved ? { ...attempt, result: { ...result, broken: undefined, endedBy: 'interrupted' } } : attempt;
}

/** Returns the attempt at a shard that counts in the totals: a finished one, unless another had more left to do. */
function chooseAttempt(attempts: readonly Attempt[], missing: string[]): Attempt {
  const sorted = attempts.toSorted(byProgress);
  const finished = sorted.findLast(isFinished);
  const chosen = sorted.findLast((each) => !isFinished(each) && !replaces(finished, each)) ?? finished!;
  const other = sorted.find((each) => each.code !== chosen.code || listConflicts(each, chosen).length > 0);
  if (other !== undefined) {
    const difference = describeChanges(listConflicts(other, chosen)) || 'different code';
    missing.push(`${chosen.file} and ${other.file} are the same shard with ${difference}; delete one`);
  }
  return chosen;
}

/** Lists the differences between two attempts, except incidental ones from an attempt that was abandoned. */
function listConflicts(other: Attempt, chosen: Attempt): Change[] {
  const isAbandoned = !isFinished(other) && byStart(other, chosen) < 0;
  return listChanges(other, chosen).filter(({ mayBeIncidental }) => !(isAbandoned && mayBeIncidental));
}

/** Describes the differences between shards that `isWanted` accepts, with two of the shards as an example. */
function describeDifferences(shards: readonly Attempt[], isWanted: (change: Change) => boolean): string | undefined {
  const differing = shards
    .flatMap((one, at) => shards.slice(at + 1).map((other) => [one, other] as const))
    .map(([one, other]) => ({ one, other, changes: listChanges(one, other).filter(isWanted) }))
    .filter(({ changes }) => changes.length > 0);
  const [first] = differing;
  if (first === undefined) return undefined;
  const subject = `${first.one.file} and ${first.other.file}`;
  const changes = describeChanges(differing.flatMap((pair) => pair.changes));
  return `${shards.length === 2 ? subject : `some shards, such as ${subject},`} used ${changes}`;
}

/** Names every variable, but only the first file, because a single build can change thousands. */
function describeChanges(changes: readonly Change[]): string {
  const names = [...new Set(changes.map(({ name }) => name))];
  const file = names.find((name) => !name.startsWith('$'));
  const variables = names.filter((name) => name.startsWith('$')).sort();
  const parts = [
    ...(file === undefined ? [] : [`different versions of ${file}`]),
    ...(variables.length === 0 ? [] : [`different values of ${variables.join(', ')}`]),
  ];
  return parts.join(' and ');
}

/** An attempt that ran out of time only replaces one with a larger budget if it ran longer, as after resuming it. */
function replaces(finished: Attempt | undefined, unfinished: Attempt): boolean {
  if (finished?.result.endedBy !== 'time') return finished !== undefined;
  const hasRunLonger = finished.result.wallMillis > unfinished.result.wallMillis;
  return hasRunLonger || finished.timeBudgetMillis >= unfinished.timeBudgetMillis;
}

/** Returns a result that reports the same findings, but adds nothing to the totals. */
function findingsOf(result: CampaignResult): CampaignResult {
  const { scenario, failures, undecided, nondeterministic, broken } = result;
  const remarks = result.remarks.map((remark) => ({ ...remark, seeds: 0 }));
  const empty = new CampaignTotals().result(scenario, 'seeds', 0);
  return { ...empty, failures, undecided, nondeterministic, broken, remarks };
}

/** Keeps the last item with each key. */
function withoutRepeats<Item>(items: readonly Item[], keyOf: (item: Item) => string): Item[] {
  return [...new Map(items.map((item) => [keyOf(item), item])).values()];
}

function addResults(results: readonly CampaignResult[], wallMillis: number): CampaignResult {
  const totals = new CampaignTotals();
  for (const result of results) {
    totals.add(result);
    totals.verifiedSeeds += result.verifiedSeeds;
  }
  // Every shard repeats the fault-free run, and another attempt or campaign can repeat any seed.
  const failures = withoutRepeats(
    results.flatMap((each) => each.failures),
    keyOfFailure,
  );
  const undecided = withoutRepeats(totals.undecided, ({ seed }) => seed);
  const nondeterministic = withoutRepeats(
    results.flatMap((each) => each.nondeterministic),
    ({ seed }) => seed,
  );
  for (const seeds of [failures, undecided, nondeterministic]) seeds.sort(bySeed);
  failures.sort((left, right) => Number(right.seed === NO_FAULTS) - Number(left.seed === NO_FAULTS));
  [totals.broken] = results.flatMap(({ broken }) => broken ?? []).sort(bySeed);
  // An unfinished shard is reported as missing, because the merge itself wasn't interrupted.
  const ends = results.map(({ endedBy }): CampaignEnd => (endedBy === 'interrupted' ? 'time' : endedBy));
  const endedBy = CAMPAIGN_ENDS.findLast((end) => ends.includes(end))!;
  return { ...totals.result(results[0]!.scenario, endedBy, wallMillis), failures, undecided, nondeterministic };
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
