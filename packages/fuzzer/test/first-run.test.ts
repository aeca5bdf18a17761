import { NO_FAULTS, runSeed, type Learning, type Scenario } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { verdictOf } from '../src/campaign/campaign-result.ts';
import { runCampaign } from '../src/campaign/run-campaign.ts';
import { withCampaignGaps } from '../src/campaign/campaign-gaps.ts';
import { runBatch } from '../src/seeds/run-batch.ts';
import { firstSeeds } from '../src/seeds/seed-sequence.ts';
import { tokenRing } from './support/token-ring.mjs';

/** Returns the token ring with an extra check that is due after one millisecond. */
function withDeadline(deadline: { check(): string | undefined; applies?(): boolean }): Scenario {
  return {
    ...tokenRing,
    build: (plan, bug) => ({
      ...tokenRing.build(plan, bug),
      deadlines: [{ property: 'ring/late', atMicros: 1_000, expected: 'it holds', ...deadline }],
    }),
  };
}

describe('the run without faults', () => {
  it("isn't counted if the campaign continues", async () => {
    const result = await runCampaign({ scenario: withDeadline({ check: () => undefined }), seeds: firstSeeds(3) });
    expect(result).toMatchObject({ seedsRun: 3, endedBy: 'seeds', tested: { checks: { 'ring/late': 3 } } });
  });

  it('counts as a failure in progress updates', async () => {
    const counts: number[] = [];
    const scenario = withDeadline({ check: () => 'wrong' });
    await runCampaign({ scenario, seeds: firstSeeds(3), onProgress: ({ failures }) => counts.push(failures) });
    expect(counts.at(-1)).toBe(1);
  });

  it('ends the campaign if it fails, and reports a plan without faults', async () => {
    const result = await runCampaign({ scenario: withDeadline({ check: () => 'wrong' }), seeds: firstSeeds(3) });
    expect(result).toMatchObject({ endedBy: 'first-run', failures: [{ seed: NO_FAULTS }] });
    expect(result.failures[0]!.failure!.plan.faults).toEqual([]);
  });

  it.each([
    ['ends the campaign with a gap', false, 'untested'],
    ["doesn't hide a later violation behind an isolated gap", true, 'violation'],
  ])('%s', async (_what, isIsolated, verdict) => {
    const failing = withDeadline({ check: () => 'wrong' });
    const gap = { rule: 'checks/run', missing: 'It never runs.', isIsolated } as const;
    const obligations = { ofFirstRun: [() => [gap]], ofCampaign: () => [] };
    const scenario: Scenario = {
      ...tokenRing,
      build: (plan) => (plan.faults.length > 0 ? failing : tokenRing).build(plan),
      extension: { rules: [], severities: {}, faultKinds: [], planFields: {}, obligations },
    };
    const result = await runCampaign({ scenario, seeds: firstSeeds(3) });
    expect([verdictOf(result), result.gaps.length]).toEqual([verdict, 1]);
  });

  it.each([
    ['applies a slow rule after the seeds have passed', undefined, ['untested', 3, 1]],
    ['skips a slow rule if a seed fails', 'wrong', ['violation', 3, 0]],
  ])('%s', async (_what, problem, expected) => {
    const checked = withDeadline({ check: () => problem });
    const slow = [() => [{ rule: 'checks/run', missing: 'It never runs.' } as const]];
    const obligations = { ofFirstRun: slow, slow, ofCampaign: () => [] };
    const scenario: Scenario = {
      ...tokenRing,
      build: (plan) => (plan.faults.length > 0 ? checked : tokenRing).build(plan),
      extension: { rules: [], severities: {}, faultKinds: [], planFields: {}, obligations },
    };
    const result = await runCampaign({ scenario, seeds: firstSeeds(3) });
    expect([verdictOf(result), result.seedsRun, result.gaps.length]).toEqual(expected);
  });
});

it('a check that never ran counts against the whole campaign, but not against a shard', async () => {
  const scenario = withDeadline({ check: () => undefined, applies: () => false });
  const shard = await runCampaign({ scenario, seeds: firstSeeds(3), isShard: true });
  expect(verdictOf(shard)).toBe('pass');
  expect(withCampaignGaps(scenario, shard).gaps).toMatchObject([{ rule: 'checks/run', subject: 'ring/late' }]);
  expect(verdictOf(await runCampaign({ scenario, seeds: firstSeeds(3) }))).toBe('incomplete');
});

describe('a scenario that learns from a profiling run', () => {
  /** `lastsMicros` returns the duration of a profiling run, given the number of earlier ones. */
  function profiling(lastsMicros: (earlier: number) => number): { scenario: Scenario; countProfilingRuns(): number } {
    let count = 0;
    const run = () => runSeed(tokenRing, NO_FAULTS, { untilMicros: lastsMicros(count++) });
    const learning: Learning = {
      profile: undefined,
      learn() {
        if (learning.profile !== undefined) return;
        const { events, fingerprint } = run();
        learning.profile = { profilingRun: { events, fingerprint } };
      },
      learnInFirstRun: () => undefined,
      repeatProfilingRun: run,
    };
    return { scenario: { ...tokenRing, learning }, countProfilingRuns: () => count };
  }

  it('repeats the profiling run once per campaign', async () => {
    const { scenario, countProfilingRuns } = profiling(() => 50_000);
    expect(verdictOf(await runCampaign({ scenario, seeds: firstSeeds(5) }))).toBe('pass');
    expect(countProfilingRuns()).toBe(2);
  });

  it('is nondeterministic if only its cold run differs', async () => {
    const { scenario } = profiling((earlier) => (earlier === 0 ? 50_000 : 100_000));
    const { nondeterministic } = await runCampaign({ scenario, seeds: firstSeeds(5) });
    expect(nondeterministic).toMatchObject([
      { seed: NO_FAULTS, divergence: { between: ['a cold run', 'a warm run'] } },
    ]);
  });

  it('shares its profile so that other threads can skip profiling', () => {
    const first = profiling(() => 50_000);
    const other = profiling(() => 50_000);
    const task = { seeds: ['1'], options: {}, bail: false };
    const { profile } = runBatch(first.scenario, task);
    runBatch(other.scenario, { ...task, profile: structuredClone(profile) });
    expect([first.countProfilingRuns(), other.countProfilingRuns()]).toEqual([1, 0]);
  });
});
