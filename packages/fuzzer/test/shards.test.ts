import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { toPlainJson } from '@barksim/sim-core';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { SLOW } from '../../../testing/test-kit.ts';
import { keyOfFailure } from '../src/campaign/campaign-result.ts';
import { mergeShards } from '../src/campaign/merge-shards.ts';
import { runCampaign } from '../src/campaign/run-campaign.ts';
import { identifyCampaign, readShardFiles, writeShardFile } from '../src/campaign/shard-file.ts';
import { writeFailureFile } from '../src/failure/failure-file.ts';
import type { SeedOptions } from '../src/seed-options.ts';
import { firstSeeds, seedsAt, seedsOfShard, type SeedSequence } from '../src/seeds/seed-sequence.ts';
import { tokenRing } from './support/token-ring.mjs';

const PLANTED: SeedOptions = { bug: 'D1' };

let directory: string;

beforeEach(() => {
  directory = fs.mkdtempSync(path.join(os.tmpdir(), 'shards '));
});

afterEach(() => fs.rmSync(directory, { recursive: true, force: true }));

interface Part {
  readonly number: number;
  readonly count: number;
  readonly seeds?: SeedSequence;
  readonly options?: SeedOptions;
  readonly scenario?: typeof tokenRing;
  readonly into?: string;
}

/** Runs one shard and writes its result and failures. Returns the shard file's name. */
async function runShard({ number, count, ...rest }: Part): Promise<string> {
  const { seeds = firstSeeds(20), options = PLANTED, scenario = tokenRing, into = '.' } = rest;
  const out = path.join(directory, into);
  const shard = { number, count };
  const result = await runCampaign({ scenario, seeds: seedsOfShard(seeds, shard), run: options });
  const files = new Map(result.failures.map((each) => [keyOfFailure(each), writeFailureFile(out, each.failure!)]));
  const campaign = identifyCampaign(scenario, seeds, options);
  return path.basename(writeShardFile(out, { shard, campaign, workers: 1, result, files }));
}

const merge = (...folders: string[]): ReturnType<typeof mergeShards> =>
  mergeShards(new Map(folders.flatMap((folder) => [...readShardFiles(path.join(directory, folder))])));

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

describe('shards are not merged if', () => {
  it('one is missing', async () => {
    await runShard({ number: 2, count: 3 });
    expect(() => merge('.')).toThrow('missing shards 1/3, 3/3: add their directories');
  });

  it('one appears twice', async () => {
    await runShard({ number: 1, count: 2, into: 'old' });
    await runShard({ number: 1, count: 2, into: 'new' });
    expect(() => merge('old', 'new')).toThrow(/old.*\.shard and .*new.*\.shard are both shard 1/);
  });

  it.each<[string, Partial<Part>, RegExp]>([
    ['seeds', { seeds: firstSeeds(30) }, /their seeds are "0\.\.19" and "0\.\.29"/],
    ['options', { options: { bug: 'D1', untilMicros: 400_000 } }, /their options are \{"bug":"D1"\} and/],
    ['shard counts', { count: 3 }, /their shard counts are 2 and 3/],
    ['code', { scenario: { ...tokenRing, draw: () => ({ settings: { size: 3 }, faults: [] }) } }, /their code differs/],
  ])('they have different %s', async (_what, other, message) => {
    await runShard({ number: 1, count: 2, into: 'one' });
    await runShard({ number: 2, count: 2, into: 'two', ...other });
    expect(() => merge('one', 'two')).toThrow(message);
  });

  it('a file is invalid', async () => {
    const file = path.join(directory, await runShard({ number: 1, count: 1 }));
    const content = JSON.parse(fs.readFileSync(file, 'utf8'));
    fs.writeFileSync(file, JSON.stringify({ ...content, result: { ...content.result, coverage: { elections: -1 } } }));
    expect(() => merge('.')).toThrow('is invalid: result.coverage.elections is -1; expected an integer >= 0');
  });

  it('the directory is missing or empty', () => {
    expect(() => merge('absent')).toThrow(
      /^cannot read .*absent: no such file or directory; expected the --out directory/,
    );
    expect(() => merge('.')).toThrow(/^no shards in .*; expected the --out directory of `barksim fuzz --shard`$/);
  });
});
