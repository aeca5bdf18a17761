import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { performance } from 'node:perf_hooks';
import { runSeed, toPlainJson } from '@barksim/sim-core';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { SLOW } from '../../../testing/test-kit.ts';
import { keyOfFailure, verdictOf, type Checkpoint } from '../src/campaign/campaign-result.ts';
import { mergeShards } from '../src/campaign/merge-shards.ts';
import type { CampaignOptions } from '../src/campaign/campaign-options.ts';
import { runCampaign } from '../src/campaign/run-campaign.ts';
import { findFurthestAttempt, identifyCampaign, newShardFile, writeShardFile } from '../src/campaign/shard-file.ts';
import { writeFailureFile } from '../src/failure/failure-file.ts';
import type { SeedOptions } from '../src/seed-options.ts';
import { runBatch } from '../src/seeds/run-batch.ts';
import { firstSeeds, seedsAt, seedsOfShard, type SeedSequence } from '../src/seeds/seed-sequence.ts';
import { Verifier } from '../src/verify/verifier.ts';
import { tokenRing } from './support/token-ring.mjs';

const PLANTED: SeedOptions = { bug: 'D1' };
const SMALLER: typeof tokenRing = { ...tokenRing, draw: () => ({ settings: { size: 3 }, faults: [] }) };

let directory: string;
const warn = vi.fn<(problem: string) => void>();

beforeEach(() => {
  directory = fs.mkdtempSync(path.join(os.tmpdir(), 'shards '));
});

afterEach(() => {
  vi.restoreAllMocks();
  fs.rmSync(directory, { recursive: true, force: true });
});

interface Part {
  readonly number: number;
  readonly count: number;
  readonly seeds?: SeedSequence;
  readonly options?: SeedOptions;
  readonly scenario?: typeof tokenRing;
  readonly into?: string;
  readonly code?: string;
  /** Interrupts the shard once this many seeds have run. */
  readonly stopsAfter?: number;
  readonly more?: Partial<CampaignOptions>;
  /** The attempt starts in this year, which is also the value of a variable that it uses. */
  readonly year?: string;
}

/** Runs or resumes one shard, and writes its progress and failures. Returns the shard file's path. */
async function runShard({ number, count, ...rest }: Part): Promise<string> {
  const { seeds = firstSeeds(20), options = PLANTED, scenario = tokenRing, into = '.', code = 'a' } = rest;
  const out = path.join(directory, into);
  const shard = { number, count };
  const campaign = identifyCampaign(scenario, seeds, options);
  const { year = '2027' } = rest;
  const variables = { present: ['YEAR'], used: { YEAR: year }, named: [] };
  const identity = { shard, campaign, commit: null, code: code.repeat(16), settings: {}, loaded: {}, variables };
  const earlier = findFurthestAttempt(out, identity, warn);
  const files = new Map(earlier?.files);
  const file = newShardFile(out, identity);
  const timeBudgetMillis = rest.more?.timeBudgetMillis ?? 0;
  const attempt = { ...identity, startedAt: `${year}-01-01T00:00:00.000Z`, workers: 1, timeBudgetMillis, files };
  const save = (checkpoint: Checkpoint): void => writeShardFile(file, { ...attempt, ...checkpoint });
  const stop = new AbortController();
  await runCampaign(
    {
      scenario,
      seeds: seedsOfShard(seeds, shard),
      run: options,
      isShard: true,
      signal: stop.signal,
      onProgress: ({ seedsRun }) => seedsRun >= (rest.stopsAfter ?? Infinity) && stop.abort(),
      onFailure: (found) => files.set(keyOfFailure(found), writeFailureFile(out, found.failure!)),
      ...rest.more,
    },
    undefined,
    { earlier, save },
  );
  return file;
}

/** Returns campaign options with which one seed can't run. */
function breakingAt(broken: string): Partial<CampaignOptions> {
  const run: typeof runSeed = (scenario, seed, options) => {
    if (seed === broken) throw new Error('no luck');
    return runSeed(scenario, seed, options);
  };
  return { returnsBroken: true, runner: { concurrency: 1, run: async (task) => runBatch(tokenRing, task, run) } };
}

const merge = (...folders: string[]): ReturnType<typeof mergeShards> =>
  mergeShards(folders.map((folder) => path.join(directory, folder)));

const totalsOf = (...folders: string[]) => ({ ...merge(...folders).result, wallMillis: 0 });

it("the shards together cover exactly the campaign's seeds", () => {
  const seeds = { first: 2n ** 64n, count: 11 };
  const shards = [1, 2, 3, 4].map((number) => seedsOfShard(seeds, { number, count: 4 }));
  expect(shards.map(({ count }) => count)).toEqual([3, 3, 3, 2]);
  const all = shards.flatMap((shard) => seedsAt(shard, 0, shard.count!));
  expect(all.toSorted()).toEqual(seedsAt(seeds, 0, seeds.count));
});

describe('merged shards', () => {
  it('match the unsharded campaign', SLOW, async () => {
    const seeds = firstSeeds(150);
    for (const number of [3, 1, 4, 2]) await runShard({ number, count: 4, seeds, into: `job-${number}` });
    const merged = merge('job-1', 'job-2', 'job-3', 'job-4');
    const whole = await runCampaign({ scenario: tokenRing, seeds, run: PLANTED });
    expect(whole.failures.length).toBeGreaterThan(30);
    expect({ ...merged.result, wallMillis: 0 }).toEqual(toPlainJson({ ...whole, wallMillis: 0 }));
    expect([...merged.files.keys()].toSorted()).toEqual(whole.failures.map(keyOfFailure).toSorted());
  });

  it('can share a directory', async () => {
    for (const number of [1, 2]) await runShard({ number, count: 2 });
    expect(merge('.').result.seedsRun).toBe(20);
  });

  it.for([
    ['2026', undefined],
    ['2028', [expect.stringContaining('different values of $YEAR')]],
  ] as const)('only ignore an interrupted attempt with other variables if it is older: %s', async ([year, missing]) => {
    await runShard({ number: 1, count: 1, options: {}, year, stopsAfter: 1 });
    await runShard({ number: 1, count: 1, options: {} });
    expect(merge('.').result.missing).toEqual(missing);
  });

  it('report a gap in the fault-free run only once', async () => {
    const gap = { rule: 'writes/succeed' as never, text: 'No write has succeeded.', isIsolated: true };
    const obligations = { ofFirstRun: [() => [{ ...gap, missing: gap.text }]], ofCampaign: () => [] };
    const extension = { rules: [], faultKinds: [], planFields: {}, obligations };
    for (const number of [1, 2])
      await runShard({ number, count: 2, seeds: firstSeeds(2), options: {}, scenario: { ...tokenRing, extension } });
    expect(merge('.').result).toMatchObject({ seedsRun: 2, gaps: [gap] });
  });

  it('keep a failure whose file is missing', async () => {
    await runShard({ number: 1, count: 1 });
    const before = merge('.').result.failures;
    for (const file of merge('.').files.values()) fs.rmSync(file);
    expect(merge('.').result.failures).toEqual(before.map((failure) => ({ ...failure, failure: undefined })));
  });
});

describe('a shard', () => {
  it('resumes with the result of an undisturbed one', async () => {
    await runShard({ number: 1, count: 1, into: 'whole' });
    for (const stopsAfter of [1, 2, Infinity, Infinity])
      await runShard({ number: 1, count: 1, into: 'cut', stopsAfter });
    expect(totalsOf('cut')).toEqual(totalsOf('whole'));
  });

  it('saves at the start, at a new finding and at the end', async () => {
    vi.spyOn(performance, 'now').mockReturnValue(0);
    const saved: [string, boolean][] = [];
    const save = ({ result }: Checkpoint) => saved.push([result.endedBy, result.failures.length > 0]);
    await runCampaign({ scenario: tokenRing, seeds: firstSeeds(20), run: PLANTED }, undefined, {
      earlier: undefined,
      save,
    });
    expect(saved).toEqual([
      ['interrupted', false],
      ['interrupted', true],
      ['seeds', true],
    ]);
  });

  it('saves every half minute, and keeps the time that it has used', async () => {
    let now = 0;
    vi.spyOn(performance, 'now').mockImplementation(() => now);
    const saved: Checkpoint[] = [];
    const options = { scenario: tokenRing, seeds: firstSeeds(undefined), timeBudgetMillis: 40_000 };
    const onProgress = () => (now += 20_000);
    await runCampaign({ ...options, onProgress }, undefined, { earlier: undefined, save: (each) => saved.push(each) });
    expect(saved.map(({ result }) => result.wallMillis)).toEqual([0, 40_000, 40_000]);
    const resumed = await runCampaign(options, undefined, { earlier: saved[1], save() {} });
    expect(resumed).toMatchObject({ endedBy: 'time', seedsRun: saved[1]!.result.seedsRun });
  });

  it('starts over if the code has changed', async () => {
    await runShard({ number: 1, count: 1 });
    await runShard({ number: 1, count: 1, code: 'b', stopsAfter: 1 });
    expect(merge('.').result).toMatchObject({ seedsRun: 21, missing: [expect.stringContaining('code bbbbbbbbbb')] });
  });

  it('refuses to resume if its first seed runs differently', async () => {
    await runShard({ number: 1, count: 1, stopsAfter: 1 });
    await expect(runShard({ number: 1, count: 1, scenario: SMALLER })).rejects.toThrow('now gives a different run');
  });

  it('flushes its file, and skips a torn one when it resumes', async () => {
    const write = vi.spyOn(fs, 'writeFileSync');
    const file = await runShard({ number: 1, count: 1, options: {}, stopsAfter: 1 });
    expect(write.mock.lastCall![2]).toMatchObject({ flush: true });
    fs.truncateSync(file);
    await runShard({ number: 1, count: 1, options: {} });
    expect(warn).toHaveBeenLastCalledWith(`${file} is not a shard result: it is empty`);
    expect(merge('.').result.seedsRun).toBe(20);
  });

  it("retries a seed that couldn't run, and then counts as undisturbed", async () => {
    await runShard({ number: 1, count: 1, into: 'whole' });
    await runShard({ number: 1, count: 1, into: 'cut', more: breakingAt('3') });
    expect(verdictOf(totalsOf('cut'))).toBe('broken');
    await runShard({ number: 1, count: 1, into: 'cut', stopsAfter: 4 });
    expect(totalsOf('cut')).toMatchObject({ broken: undefined, missing: [expect.stringContaining('unfinished')] });
    await runShard({ number: 1, count: 1, into: 'cut' });
    expect(totalsOf('cut')).toEqual(totalsOf('whole'));
  });

  it("retries a seed that couldn't run, even if its time is up", async () => {
    await runShard({ number: 1, count: 1, more: breakingAt('3') });
    const file = await runShard({ number: 1, count: 1, more: { ...breakingAt('3'), timeBudgetMillis: 0 } });
    expect(JSON.parse(fs.readFileSync(file, 'utf8')).result.broken).toMatchObject({ seed: '3' });
  });

  it('counts once if two copies run in one directory at the same time', async () => {
    await runShard({ number: 1, count: 1, into: 'one' });
    await Promise.all([Infinity, 2, Infinity].map((stopsAfter) => runShard({ number: 1, count: 1, stopsAfter })));
    expect(totalsOf('.')).toEqual(totalsOf('one'));
    expect(merge('.').files.size).toBe(merge('one').files.size);
  });

  it('is unfinished if it was killed after getting more time, but not if only a twin was', async () => {
    let now = 0;
    vi.spyOn(performance, 'now').mockImplementation(() => now);
    const run = (into: string, timeBudgetMillis: number, stopsAtMillis = Infinity) => {
      const stop = new AbortController();
      const onProgress = () => (now += 1_000) >= stopsAtMillis && stop.abort();
      const more = { timeBudgetMillis, onProgress, signal: stop.signal };
      now = 0;
      return runShard({ number: 1, count: 1, into, seeds: firstSeeds(undefined), options: {}, more });
    };
    await run('a', 1_000);
    await run('twin', 1_000, 1_000);
    expect(totalsOf('a', 'twin')).toEqual(totalsOf('a'));
    await run('a', 9_000, 1_000);
    expect(totalsOf('a').missing).toEqual([expect.stringContaining('unfinished')]);
    await run('a', 3_000);
    expect(totalsOf('a').missing).toBeUndefined();
  });

  it('counts once, even if two copies have run', async () => {
    await runShard({ number: 1, count: 1, into: 'one' });
    await runShard({ number: 1, count: 1, into: 'two', stopsAfter: 2 });
    expect(totalsOf('one', 'two')).toEqual(totalsOf('one'));
  });
});

describe('a shard with `verify`', () => {
  const verify = { every: 3, catalogUrl: new URL('support/token-ring.mjs', import.meta.url).href };
  const part = { number: 1, count: 1, options: { ...PLANTED, strict: true } };

  it('resumes with the result of an undisturbed one, and compares the seeds of all attempts', async () => {
    const compare = vi.spyOn(Verifier.prototype, 'compareInChildProcess').mockResolvedValue([]);
    await runShard({ ...part, into: 'whole', more: { verify } });
    for (const stopsAfter of [1, 2, Infinity]) await runShard({ ...part, into: 'cut', stopsAfter, more: { verify } });
    expect(totalsOf('cut')).toEqual({ ...totalsOf('whole'), verifiedSeeds: 7 });
    expect(compare.mock.lastCall![0]).toEqual(compare.mock.calls[0]![0]);
  });

  it.each([false, true])('resumes after a signal during the last comparison, if `bail` is %s', SLOW, async (bail) => {
    const compare = vi.spyOn(Verifier.prototype, 'compareInChildProcess').mockResolvedValue([]);
    await runShard({ ...part, into: 'whole', more: { verify, bail } });
    const stop = new AbortController();
    compare.mockImplementationOnce(async () => {
      stop.abort();
      return [];
    });
    await runShard({ ...part, into: 'cut', more: { verify, bail, signal: stop.signal } });
    expect(totalsOf('cut').missing).toEqual([expect.stringContaining('unfinished')]);
    await runShard({ ...part, into: 'cut', more: { verify, bail } });
    expect(totalsOf('cut')).toEqual(totalsOf('whole'));
  });
});

describe('a merge does not pass if', () => {
  it('shards are missing or unfinished', async () => {
    await runShard({ number: 2, count: 3, options: {}, stopsAfter: 1 });
    const { result } = merge('.');
    expect(result.missing).toEqual([
      "missing shards 1/3, 3/3; pass every shard's --out directory",
      'shard 2/3 is unfinished after 1 seed; run the same command again to resume it',
    ]);
    expect(verdictOf(result)).toBe('incomplete');
  });

  it('a directory is missing, or a file is invalid', async () => {
    await runShard({ number: 1, count: 2 });
    const file = await runShard({ number: 2, count: 2 });
    const content = JSON.parse(fs.readFileSync(file, 'utf8'));
    fs.writeFileSync(file, JSON.stringify({ ...content, result: { ...content.result, coverage: { elections: -1 } } }));
    expect(merge('.', 'absent').result.missing).toEqual([
      expect.stringMatching(/^cannot read .*absent: no such file or directory; expected the --out directory/),
      expect.stringContaining('is invalid: result.coverage.elections is -1; expected an integer >= 0'),
      expect.stringContaining('missing shards 2/2'),
    ]);
  });

  it('the shards disagree about the first seed', async () => {
    await runShard({ number: 1, count: 2 });
    await runShard({ number: 2, count: 2, scenario: SMALLER });
    expect(merge('.').result).toMatchObject({ seedsRun: 20, missing: [expect.stringContaining('their code differs')] });
  });

  it("a file can't be opened", async () => {
    await runShard({ number: 1, count: 1, options: {} });
    fs.writeFileSync(path.join(directory, 'private.json'), '');
    vi.spyOn(fs, 'openSync').mockImplementation(() => {
      throw Object.assign(new Error('EACCES: permission denied'), { code: 'EACCES' });
    });
    expect(merge('.').result.missing).toEqual([expect.stringMatching(/^cannot read .*private\.json: /)]);
  });

  it('one copy of a shard has a seed that could not run, and the other ended before that seed', async () => {
    await runShard({ number: 1, count: 1, options: {}, into: 'one', more: { timeBudgetMillis: 0 } });
    await runShard({ number: 1, count: 1, options: {}, into: 'two', more: breakingAt('3') });
    expect(verdictOf(merge('one', 'two').result)).toBe('broken');
  });

  it('there is a failure file that no shard lists', async () => {
    await runShard({ number: 1, count: 1, options: {} });
    const { failures } = await runCampaign({ scenario: tokenRing, seeds: firstSeeds(20), run: PLANTED, bail: true });
    const file = writeFailureFile(directory, failures[0]!.failure!);
    const { campaigns, result, files } = merge('.');
    expect(campaigns[0]!.result.failures).toMatchObject([{ options: PLANTED }]);
    expect([verdictOf(result), result.failures[0]!.seed, ...files.values()]).toEqual([
      'violation',
      failures[0]!.seed,
      file,
    ]);
  });
});

describe('campaigns that cannot be added up', () => {
  const seedsThatFail = (...folders: string[]): string[] => merge(...folders).result.failures.map(({ seed }) => seed);

  it.each<[string, Partial<Part>, RegExp]>([
    ['overlapping seeds', { seeds: firstSeeds(30) }, /\(10 seeds\), because its seeds 0\.\.19 overlap 0\.\.29/],
    ['different options', { options: {} }, /\(10 seeds\), because its options are \{"bug":"D1"\}, not \{\}/],
    ['different shard counts', { count: 3 }, /the same total in --shard/],
  ])('keep their findings if they have %s, but only the newer one counts', async (_what, other, message) => {
    await runShard({ number: 1, count: 2, into: 'old' });
    await runShard({ number: 2, count: 2, into: 'new', ...other });
    const { result } = merge('old', 'new');
    expect(result.missing).toContainEqual(expect.stringMatching(message));
    expect(result.seedsRun).toBe(merge('new').result.seedsRun);
    expect(seedsThatFail('old')).not.toEqual([]);
    expect(seedsThatFail('old', 'new').sort()).toEqual(
      [...new Set([...seedsThatFail('old'), ...seedsThatFail('new')])].sort(),
    );
  });

  it('do not pass, even if each of them does', async () => {
    for (const count of [2, 3]) await runShard({ number: 1, count: 1, options: {}, seeds: firstSeeds(count) });
    expect(verdictOf(merge('.').result)).toBe('incomplete');
  });

  it("name another scenario's findings", async () => {
    await runShard({ number: 1, count: 1, into: 'old', scenario: { ...tokenRing, name: 'other' } });
    await runShard({ number: 1, count: 1, into: 'new', options: {} });
    const { title } = merge('old').result.failures[0]!;
    const missing = [expect.stringContaining(`is other, not ${tokenRing.name}. Its result: violation (${title})`)];
    expect(merge('old', 'new').result).toMatchObject({ seedsRun: 20, failures: [], missing });
  });
});

it('a merge without a readable shard lists the failure files', async () => {
  const file = await runShard({ number: 1, count: 1 });
  const { files } = merge('.');
  fs.truncateSync(file);
  for (const failureFile of files.values()) expect(() => merge('.')).toThrow(failureFile);
});

it('a merge finds the shards in subdirectories', async () => {
  const file = await runShard({ number: 1, count: 1 });
  const { seedsRun } = merge('.').result;
  const nested = path.join(path.dirname(file), 'retry');
  fs.mkdirSync(nested);
  fs.renameSync(file, path.join(nested, path.basename(file)));
  expect(merge('.').result.seedsRun).toBe(seedsRun);
});

it('a merge without shards is an error', () => {
  expect(() => merge('.')).toThrow(/^no shards in .*; expected the --out directory of `barksim fuzz --shard`$/);
});
