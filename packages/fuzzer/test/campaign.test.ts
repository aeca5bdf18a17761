import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { nodeKindsOf, SECOND, SeededStreams, type Scenario } from '@barksim/sim-core';
import { sized, SLOW } from '../../../testing/test-kit.ts';
import type { CampaignOptions } from '../src/campaign/campaign-options.ts';
import { runCampaign } from '../src/campaign/run-campaign.ts';
import { verdictOf, type CampaignResult } from '../src/campaign/campaign-result.ts';
import { replayFailure } from '../src/failure/replay-failure.ts';
import { PoolRunner, type WorkerPool } from '../src/seeds/batch-runner.ts';
import {
  firstSeeds,
  isAmongFirst,
  sampledEventsOf,
  seedsAt,
  seedsOfShard,
  type SeedSequence,
} from '../src/seeds/seed-sequence.ts';
import { shrinkFailure } from '../src/shrink/shrink-failure.ts';
import { endless, sometimesEndless, tokenRing } from './support/token-ring.mjs';

const CATALOG = new URL('./support/token-ring.mjs', import.meta.url).href;

const costly: Scenario = { ...tokenRing, nodeKinds: [{ ...nodeKindsOf(tokenRing)[0]!, eventCost: 50 }] };

function workers(count: number): CampaignOptions['workers'] {
  return { count, catalogUrl: CATALOG };
}

/** Omits the wall-clock time, which varies between otherwise identical campaigns. */
function withoutTime(result: CampaignResult): Omit<CampaignResult, 'wallMillis'> {
  const { wallMillis: _wallMillis, ...rest } = result;
  return rest;
}

/** Returns a scenario whose clock drift depends on how many times it has run. */
function nondeterministicRing(): Scenario {
  let runs = 0;
  return {
    ...tokenRing,
    name: 'test/nondeterministic',
    build(plan, bugId) {
      const spec = tokenRing.build(plan, bugId);
      runs += 1;
      return { ...spec, nodes: spec.nodes.map((node) => ({ ...node, clock: { driftPpm: runs * 1_000 } })) };
    },
  };
}

/** Returns a scenario whose nodes call `Date.now` at boot. */
function clockReader(): Scenario {
  return {
    ...tokenRing,
    name: 'test/clock-reader',
    build(plan, bugId) {
      const spec = tokenRing.build(plan, bugId);
      const boot = (): object => ({ bootedAt: Date.now() });
      return { ...spec, nodes: spec.nodes.map((node) => ({ ...node, program: { ...node.program, start: boot } })) };
    },
  };
}

describe('a campaign', () => {
  it('runs every seed and adds up the results', async () => {
    const result = await runCampaign({ scenario: tokenRing, seeds: firstSeeds(20) });
    expect(result).toMatchObject({
      scenario: 'test/token-ring',
      endedBy: 'seeds',
      seedsRun: 20,
      failures: [],
      undecided: [],
    });
    expect(result.simulatedMicros).toBe(20 * tokenRing.durationMicros);
    expect(result.events).toBeGreaterThan(10_000);
    expect(Object.keys(result.coverage)).toEqual(expect.arrayContaining(['fault/loss', 'ring/resent', 'network/lost']));
  });

  it('counts the runs in which each fault kind was drawn, fired and had an effect', async () => {
    const { faults, coverage } = await runCampaign({
      scenario: tokenRing,
      seeds: firstSeeds(100),
      run: { untilMicros: 100_000 },
    });
    expect(Object.keys(faults)).toEqual(Object.keys(faults).toSorted());
    for (const { drawn, fired, mattered } of Object.values(faults)) {
      expect(drawn).toBeGreaterThanOrEqual(fired);
      expect(fired).toBeGreaterThanOrEqual(mattered);
    }
    const { drawn, fired, mattered } = faults['loss']!;
    expect(drawn).toBeGreaterThan(fired);
    expect(fired - mattered).toBe(coverage['idle/loss'] ?? 0);
    expect(mattered).toBeGreaterThan(0);
  });

  it('finds a known bug, with a seed that also fails on its own', async () => {
    const result = await runCampaign({ scenario: tokenRing, seeds: firstSeeds(100), run: { bug: 'D1' } });
    expect(result.failures.length).toBeGreaterThan(10);
    expect(result.failures.every((failure) => failure.property === 'ring/one-holder')).toBe(true);
    const [first] = result.failures;
    const alone = await runCampaign({
      scenario: tokenRing,
      seeds: { first: BigInt(first!.seed), count: 1 },
      run: { bug: 'D1' },
    });
    expect(alone.failures[0]).toEqual(first);
  });

  it('reports a violation before it runs the seed again, and its verdict without shrinking', async () => {
    const build = vi.fn<Scenario['build']>(tokenRing.build);
    let buildsAtViolation = 0;
    const result = await runCampaign({
      scenario: { ...tokenRing, build },
      seeds: firstSeeds(100),
      run: { bug: 'D1' },
      bail: true,
      onViolation: () => (buildsAtViolation = build.mock.calls.length),
    });
    expect(verdictOf(result)).toBe('violation');
    // One build repeats the run, and one lists the failure's nodes.
    expect(build).toHaveBeenCalledTimes(buildsAtViolation + 2);
  });

  it.each([1, 2])(
    'gives the same result with %i workers as without, and reports in seed order',
    SLOW,
    async (count) => {
      const seeds = firstSeeds(sized(60, 300));
      const options = { scenario: tokenRing, seeds, run: { bug: 'D1' } };
      const inline = withoutTime(await runCampaign(options));
      const progress: number[] = [];
      const failing: string[] = [];
      const result = await runCampaign({
        ...options,
        workers: workers(count)!,
        onProgress: ({ seedsRun }) => progress.push(seedsRun),
        onFailure: ({ seed }) => failing.push(seed),
      });
      expect(withoutTime(result)).toEqual(inline);
      expect(progress.at(-1)).toBe(seeds.count);
      expect(progress).toEqual(progress.toSorted((left, right) => left - right));
      expect(failing.length).toBeGreaterThan(10);
      expect(failing).toEqual(failing.toSorted((left, right) => Number(left) - Number(right)));
      expect(failing).toEqual(result.failures.map(({ seed }) => seed));
    },
  );

  it('with `bail`, ends at the first failing seed, regardless of the number of workers', SLOW, async () => {
    const options = { scenario: tokenRing, seeds: { first: 1n, count: 500 }, run: { bug: 'D1' }, bail: true };
    const inline = withoutTime(await runCampaign(options));
    expect(inline).toMatchObject({ endedBy: 'bail', failures: [{ seed: '2' }], seedsRun: 2 });
    expect(withoutTime(await runCampaign({ ...options, workers: workers(2)! }))).toEqual(inline);
  });

  it('accepts seeds above 2^53', async () => {
    const first = 2n ** 64n;
    const result = await runCampaign({ scenario: tokenRing, seeds: { first, count: 40 }, run: { bug: 'D1' } });
    expect(result.failures.length).toBeGreaterThan(0);
    for (const { seed } of result.failures) expect(BigInt(seed) - first).toBeLessThan(40n);
  });

  it('finishes the current seed and stops when its time budget runs out', async () => {
    let millis = 0;
    vi.spyOn(performance, 'now').mockImplementation(() => (millis += 10));
    const result = await runCampaign({ scenario: tokenRing, seeds: firstSeeds(undefined), timeBudgetMillis: 150 });
    expect(result.endedBy).toBe('time');
    expect(result.seedsRun).toBeGreaterThan(0);
    expect(result.simulatedMicros).toBe(result.seedsRun * tokenRing.durationMicros);
    const again = await runCampaign({ scenario: tokenRing, seeds: firstSeeds(result.seedsRun) });
    expect(again.fingerprint).toBe(result.fingerprint);
  });

  it('returns the failures so far when it is interrupted', async () => {
    const interruption = new AbortController();
    const result = await runCampaign({
      scenario: tokenRing,
      seeds: firstSeeds(undefined),
      run: { bug: 'D1' },
      signal: interruption.signal,
      onFailure: () => interruption.abort(),
    });
    expect(result.endedBy).toBe('interrupted');
    expect(result.failures.length).toBeGreaterThan(0);
  });

  it('can be interrupted while a seed hangs', SLOW, async () => {
    const result = await runCampaign({
      scenario: endless,
      seeds: firstSeeds(10),
      workers: workers(1)!,
      signal: AbortSignal.timeout(300),
    });
    expect(result).toMatchObject({ endedBy: 'interrupted', seedsRun: 0 });
  });

  it('reports a hanging seed with its call stack, and counts the seeds before it', SLOW, async () => {
    const result = await runCampaign({
      scenario: sometimesEndless,
      seeds: firstSeeds(10),
      run: { bug: 'D1' },
      workers: { ...workers(1)!, seedLimitMillis: 1_500 },
      returnsBroken: true,
    });
    const before = await runCampaign({ scenario: tokenRing, seeds: firstSeeds(4), run: { bug: 'D1' } });
    expect(before.failures.length).toBeGreaterThan(0);
    expect(result).toMatchObject({
      endedBy: 'broken',
      seedsRun: 4,
      failures: before.failures.map(({ seed }) => ({ seed })),
      broken: { seed: '4' },
    });
    expect(result.broken!.message.split(/\. It is in |, called by /).slice(0, 4)).toEqual([
      'no result after 1.5 s of CPU time; a handler may be in an infinite loop',
      expect.stringMatching(/^spin \(.*token-ring\.mjs:\d+\)$/),
      expect.stringMatching(/^draw \(.*token-ring\.mjs:\d+\)$/),
      expect.stringMatching(/^learnAndDraw \(.*build-world\.ts:\d+\)$/),
    ]);
  });

  it('reruns at most `examinedPerTitle` failing seeds per property', async () => {
    const result = await runCampaign({
      scenario: tokenRing,
      seeds: firstSeeds(60),
      run: { bug: 'D1' },
      examinedPerTitle: 3,
    });
    expect(result.failures.length).toBeGreaterThan(3);
    expect(result.failures.map((failure) => failure.failure !== undefined)).toEqual(
      result.failures.map((_, index) => index < 3),
    );
  });

  it("keeps the failures of a finding's later seeds, without rerunning them", async () => {
    const { failures } = await runCampaign({ scenario: costly, seeds: firstSeeds(60), run: { bug: 'D1' } });
    expect(failures.length).toBeGreaterThan(1);
    for (const { failure } of failures)
      expect(replayFailure(costly, failure!)).toMatchObject({ outcome: 'reproduced', isSameRun: true });
  });

  it('stops at a seed that cannot run and reports it', async () => {
    const broken: Scenario = {
      ...tokenRing,
      draw(streams) {
        if (streams.stream('break').int(1, 10) === 1) throw new RangeError('cluster of size 0');
        return tokenRing.draw(streams);
      },
      drawWithoutFaults: (streams) => tokenRing.draw(streams),
    };
    const result = await runCampaign({ scenario: broken, seeds: firstSeeds(1_000), returnsBroken: true });
    expect(result.endedBy).toBe('broken');
    expect(result.broken).toEqual({
      seed: String(result.seedsRun),
      message: expect.stringMatching(/^RangeError: cluster of size 0 \(at \S+:\d+\)$/),
      isUsageError: true,
    });
  });

  it('throws if no seed can run, instead of returning an empty list of failures', async () => {
    const options = { scenario: clockReader(), seeds: firstSeeds(5) };
    await expect(runCampaign(options)).rejects.toThrow(
      /^cannot run test\/clock-reader, seed no-faults: in .*: Date\.now was called/,
    );
    expect(await runCampaign({ ...options, returnsBroken: true })).toMatchObject({
      endedBy: 'broken',
      seedsRun: 0,
      failures: [],
    });
  });

  it('runs at least one seed, even if its time budget is 0', async () => {
    expect(
      (await runCampaign({ scenario: tokenRing, seeds: firstSeeds(undefined), timeBudgetMillis: 0 })).seedsRun,
    ).toBe(1);
  });

  it.each([0, -1, 1.5, NaN])('rejects %d as the number of seeds', async (count) => {
    await expect(runCampaign({ scenario: tokenRing, seeds: firstSeeds(count) })).rejects.toThrow(
      /^the number of seeds is .*: expected an integer >= 1/,
    );
  });

  it('reports a nondeterministic failing seed, with the first event that differs', async () => {
    const result = await runCampaign({ scenario: nondeterministicRing(), seeds: firstSeeds(5), run: { bug: 'D1' } });
    expect(result.nondeterministic.length).toBeGreaterThan(0);
    const { divergence, seed } = result.nondeterministic[0]!;
    expect(divergence.summary).toMatch(new RegExp(`^two runs of seed ${seed} diverge at event \\d+`));
    expect(divergence.differences!.length).toBeGreaterThan(0);
  });

  it('with `strict`, runs every seed twice, and finds nondeterminism without a violation', async () => {
    // Passing a plan skips the fault-free run, which would end the campaign.
    const plan = tokenRing.draw(new SeededStreams('0'));
    const result = await runCampaign({
      scenario: nondeterministicRing(),
      seeds: firstSeeds(3),
      run: { strict: true, plan },
    });
    expect(result.failures).toEqual([]);
    expect(result.nondeterministic.map(({ seed }) => seed)).toEqual(['0', '1', '2']);
    expect(
      (await runCampaign({ scenario: tokenRing, seeds: firstSeeds(3), run: { strict: true } })).nondeterministic,
    ).toEqual([]);
  });

  it('lists inconclusive runs, but does not count them as failures', async () => {
    const undecided: Scenario = {
      ...tokenRing,
      build(plan) {
        return {
          ...tokenRing.build(plan),
          observer: (_view, report) => ({
            afterEvent() {},
            atTheEnd: () => report.inconclusive('ring/fair', 'the search ran out of its budget'),
            save: () => null,
            load() {},
          }),
        };
      },
    };
    const result = await runCampaign({ scenario: undecided, seeds: firstSeeds(2) });
    expect(result.failures).toEqual([]);
    expect(result.undecided.map((entry) => entry.seed)).toEqual(['0', '1']);
    expect(result.undecided[0]!.reasons[0]).toContain('ran out of its budget');
  });

  it('throws if a worker cannot find the scenario', SLOW, async () => {
    const options = { scenario: { ...tokenRing, name: 'test/unknown' }, seeds: firstSeeds(5), workers: workers(1)! };
    await expect(runCampaign(options)).rejects.toThrow(
      /has no scenario test\/unknown.*Every worker thread loads the scenario again/,
    );
  });
});

describe("a campaign's strict sample", () => {
  it('starts with the third seed for processes, or the last seed in a shorter campaign', () => {
    const firstOf = (count: number): string[] =>
      ['no-faults', ...seedsAt(firstSeeds(count), 0, count)].filter((seed) =>
        isAmongFirst(costly, firstSeeds(count), seed),
      );
    expect([firstOf(10), firstOf(2)]).toEqual([['2'], ['1']]);
  });

  it('includes more full runs for processes, covering every fault mix', () => {
    const whole = seedsAt(firstSeeds(1_000), 0, 1_000).filter(
      (seed) => sampledEventsOf(costly, seed, false) === Infinity,
    );
    expect([0, 1, 2].map((mix) => whole.filter((seed) => Number(seed) % 3 === mix).length)).toEqual([5, 6, 5]);
  });

  it('includes the first three seeds and every 5,000th, with or without shards', () => {
    const all = { first: 4_480n, count: 600 };
    const sampleOf = (seeds: SeedSequence): number[] =>
      seedsAt(seeds, 0, seeds.count!)
        .filter((seed) => sampledEventsOf(tokenRing, seed, isAmongFirst(tokenRing, seeds, seed)) > 0)
        .map(Number);
    expect(sampleOf(all)).toEqual([4_480, 4_481, 4_482, 5_000]);
    const shards = [1, 2, 3].flatMap((number) => sampleOf(seedsOfShard(all, { number, count: 3 })));
    expect(shards.toSorted((left, right) => left - right)).toEqual(sampleOf(all));
  });

  it("doesn't affect the fingerprint, totals or failures", async () => {
    const options = { scenario: tokenRing, seeds: firstSeeds(20), run: { bug: 'D1' } };
    expect(withoutTime(await runCampaign(options))).toEqual(
      withoutTime(await runCampaign({ ...options, checksSample: false })),
    );
  });

  it("doesn't fail an end-of-run check by cutting a run short", SLOW, async () => {
    const scenario: Scenario = {
      ...tokenRing,
      durationMicros: 60 * SECOND,
      build: (plan) => ({
        ...tokenRing.build(plan),
        observer: (view, report) => ({
          afterEvent() {},
          atTheEnd: () => view.nowMicros < 60 * SECOND && report.violation('whole', 'the end', 'less', []),
          save: () => null,
          load() {},
        }),
      }),
    };
    const result = await runCampaign({ scenario, seeds: firstSeeds(1) });
    expect(result.events).toBeGreaterThan(sampledEventsOf(tokenRing, '0', true));
    expect(result.failures).toEqual([]);
  });

  it('detects nondeterminism in passing seeds, and stops a campaign with `bail`', async () => {
    const result = await runCampaign({ scenario: nondeterministicRing(), seeds: firstSeeds(20), bail: true });
    expect(result).toMatchObject({ seedsRun: 1, endedBy: 'first-run', failures: [] });
    expect(verdictOf(result)).toBe('nondeterministic');
  });
});

it('shrinking takes the same steps with and without workers, even if the workers fail', SLOW, async () => {
  const runner = new PoolRunner(workers(2)!);
  onTestFinished(() => runner.close());
  const { failures } = await runCampaign({
    scenario: tokenRing,
    seeds: firstSeeds(100),
    run: { bug: 'D1' },
    bail: true,
    runner,
  });
  const shrink = async (pool?: WorkerPool) => {
    const build = vi.fn<Scenario['build']>((plan, bug) => tokenRing.build(plan, bug));
    const steps: object[] = [];
    const options = { maxEvents: 500_000, onProgress: (step: object) => steps.push(step) };
    const shrunk = await shrinkFailure({ ...tokenRing, build }, failures[0]!.failure!, options, pool);
    return { result: { shrunk, steps }, ownRuns: build.mock.calls.length };
  };
  const alone = await shrink();
  const shared = await shrink(runner);
  expect(shared.result).toEqual(alone.result);
  expect(shared.ownRuns).toBeLessThan(alone.ownRuns / 10);
  expect(await shrink({ threadCount: 2, call: () => Promise.reject(new Error('out of memory')) })).toEqual(alone);
});
