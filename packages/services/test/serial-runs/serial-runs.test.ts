import { hash } from 'node:crypto';
import { adaptFailure, firstSeeds, replayFailure, runCampaign, verdictOf, type CampaignResult } from '@barksim/fuzzer';
import { callFromEventLoop, failureOf, runSeed, type Failure, type Scenario } from '@barksim/sim-core';
import { beforeAll, describe, expect, it } from 'vitest';
import { SLOW } from '../../../../testing/test-kit.ts';
import * as bank from '../fixtures/serial-runs/bank.sim.ts';

const fuzz = (scenario: Scenario, seeds = 1) =>
  runCampaign({ scenario, seeds: firstSeeds(seeds), checksSample: false });
const run = (scenario: Scenario, seed: string) => callFromEventLoop(() => runSeed(scenario, seed));

describe('a lost update without a check', () => {
  let result: CampaignResult;
  let failure: Failure;
  const replay = (scenario: Scenario) =>
    callFromEventLoop(() => replayFailure(scenario, adaptFailure(scenario, failure)));
  beforeAll(async () => {
    result = await runCampaign({ scenario: bank.racy, seeds: firstSeeds(1), bail: true, checksSample: false });
    failure = JSON.parse(JSON.stringify(result.failures[0]!.failure));
  });

  it('fails a trial that shows the overlap and the wrong value', () => {
    expect(result.failures).toMatchObject([{ seed: 'trial-0', title: bank.RACE }]);
    expect(failure.violation.seen).toContain('the first waits before POST ledger/entries');
    expect(failure.violation.seen).toContain('5 instead of 10');
  });

  it('has no credentials in its failure file', () => {
    expect(JSON.stringify(failure)).not.toContain('k3y-0f');
    expect(failure.recordingsWithCredentials).toBeUndefined();
  });

  it('is not considered fixed if its step now sends a different request', SLOW, async () => {
    expect((await replay(bank.shifted)).outcome).toBe('inconclusive');
  });

  it('replays identically from its file and from its seed name', SLOW, async () => {
    expect(await replay(bank.racy)).toMatchObject({ outcome: 'reproduced', isSameRun: true });
    expect((await run(bank.racy, 'trial-0')).fingerprint).toBe(failure.fingerprint);
  });

  it('is compared with new serial runs after the data format changes', SLOW, async () => {
    expect((await replay(bank.racyWithField)).outcome).toBe('reproduced');
    expect((await replay(bank.fixed)).outcome).toBe('not-reproduced');
  });

  it('is not considered fixed if its call is renamed, requests are refused or the option is off', SLOW, async () => {
    expect((await replay(bank.renamed)).outcome).toBe('reproduced');
    expect((await replay(bank.refusing)).outcome).toBe('inconclusive');
    expect((await replay(bank.turnedOff)).outcome).toBe('unchecked');
  });

  it('can be accepted by its title', SLOW, async () => {
    const warning = { kind: 'warning', title: 'data/serializable: POST /deposits twice at once: a reply differs' };
    const report = { remarks: [{ kind: 'accepted', title: bank.RACE }, warning] };
    expect(await replay(bank.accepting)).toMatchObject({ outcome: 'not-reproduced', report });
    expect(await run(bank.accepting, 'trial-0')).toMatchObject({ verdict: 'pass', ...report });
  });
});

describe('serialRuns', () => {
  it('passes a correct service, and counts its trials', SLOW, async () => {
    const result = await fuzz(bank.fixed);
    expect(verdictOf(result)).toBe('pass');
    expect(result.tested.serialRuns).toMatchObject({
      planned: { pairs: { 2: 2 }, faults: { 0: 2 } },
      compared: { pairs: 2 },
    });
  });

  it('is incomplete until all trials have run, unless that is waived', SLOW, async () => {
    const hurry = (scenario: Scenario) =>
      runCampaign({ scenario, seeds: firstSeeds(1), timeBudgetMillis: 0, checksSample: false });
    expect((await hurry(bank.fixed)).gaps).toMatchObject([{ rule: 'trials/run', pending: '1 of 2 trials' }]);
    const waived = await hurry(bank.short);
    expect([verdictOf(waived), waived.tested.serialRuns!.tried]).toEqual(['pass', 1]);
  });

  it('tries eight faults without a time budget, and counts the rest', SLOW, async () => {
    const { tested, gaps, failures } = await fuzz(bank.wide);
    expect(tested).toMatchObject({ serialRuns: { compared: { faults: 8 } }, deferredSeeds: 1 });
    expect([failures, gaps.filter(({ rule }) => rule === 'trials/run')]).toEqual([[], []]);
  });

  it('skips a pair whose second request depends on the first response', SLOW, async () => {
    const { serialRuns } = (await run(bank.dependent, 'trial-1')).tested;
    expect([serialRuns?.dependent, serialRuns?.problems]).toEqual([1, {}]);
  });

  it('reports a route with no visible effect as untested', SLOW, async () => {
    expect((await fuzz(bank.unseen, 2)).gaps).toMatchObject([{ rule: 'data/compared', subject: 'POST /token' }]);
  });

  it('reports a route as untested if all its visible effects are accepted for any request', SLOW, async () => {
    const { tested, remarks } = await run(bank.acceptingAll, 'trial-0');
    expect(Object.keys(tested.serialRuns!.problems!)).toEqual(['POST /deposits']);
    expect(remarks[0]).toMatchObject({ kind: 'accepted' });
  });

  it('finds a duplicate call caused by a lost reply, unless it has an idempotency key', SLOW, async () => {
    const { violations } = await run(bank.withoutKey, 'trial-1');
    expect(violations).toMatchObject([
      { title: 'data/atomic: POST /deposits with a fault (extra row in ledger.POST /entries)' },
    ]);
    expect(await run(bank.withKey, 'trial-1')).toMatchObject({ verdict: 'pass', affectedCalls: [{}] });
  });

  it('masks a secret in paths and in JSON keys, and still replays', SLOW, async () => {
    const failure = failureOf(bank.secretPath, await run(bank.secretPath, 'trial-0'))!;
    expect(failure.plan.script!.expected!.how).toContain('waits before POST ledger/**********');
    expect(JSON.stringify(failure)).not.toContain('opensesame');
    expect(failure.violation.title).toMatch(/at once \(replies\.GET \/account\/\*+\.body\.balance\)$/);
    expect(failure.violation.seen).not.toContain('body.changedAt');
    const replayed = await callFromEventLoop(() => replayFailure(bank.secretPath, failure));
    expect(replayed).toMatchObject({ outcome: 'reproduced', isSameRun: true });
  });

  it('only warns if a reply differs', SLOW, async () => {
    expect(await run(bank.staleReply, 'trial-0')).toMatchObject({
      violations: [],
      remarks: [{ title: 'data/serializable: POST /deposits twice at once: a reply differs' }],
    });
  });

  it('finds a write that a power loss undoes after the reply', SLOW, async () => {
    const { violations } = await run(bank.unsynced, 'trial-0');
    expect(violations[0]!.seen).toContain('bank loses power right after its reply');
  });

  it('reports a failed user check, even if the difference is accepted', SLOW, async () => {
    expect((await run(bank.checked, 'trial-0')).violations).toMatchObject([{ property: 'no deposit comes between' }]);
  });

  it('does not treat a balance as generated just because deposits are refused the next day', SLOW, async () => {
    expect((await run(bank.closing, 'trial-0')).violations[0]?.seen).toContain('5 instead of 10');
  });

  it('finds a race in a request that takes seconds', SLOW, async () => {
    expect((await run(bank.slow, 'trial-0')).violations).toMatchObject([{ title: bank.RACE }]);
  });

  it("moves a failure file's fault to a new call if the original call is gone", SLOW, async () => {
    const failure = failureOf(bank.withoutKey, await run(bank.withoutKey, 'trial-1'))!;
    const { report } = await callFromEventLoop(() => replayFailure(bank.renamedWithoutKey, failure));
    expect(report.violations).toMatchObject([{ property: 'data/atomic' }]);
  });

  it("includes its trials in the campaign's fingerprint, even in strict mode", SLOW, async () => {
    for (const options of [{}, { strict: true }]) {
      const campaign = {
        scenario: bank.fixed,
        seeds: firstSeeds(1),
        namedSeeds: ['trial-0'],
        run: options,
        checksSample: false,
      };
      const { events, fingerprint, tested } = await runCampaign(campaign);
      const alone = await callFromEventLoop(() => ['0', 'trial-0'].map((seed) => runSeed(bank.fixed, seed, options)));
      const sum = alone.reduce(
        (all, each) => all + BigInt(`0x${hash('sha256', `${each.fingerprint} ${each.seed}`).slice(0, 16)}`),
        0n,
      );
      expect(BigInt(`0x${fingerprint}`)).toBe(BigInt.asUintN(64, sum));
      expect(events).toBe(alone[0]!.events + alone[1]!.events);
      expect(tested.serialRuns).toEqual(alone[1]!.tested.serialRuns);
    }
  });

  it('is not tested if no request writes', SLOW, async () => {
    expect((await fuzz(bank.onlyReading)).gaps.map(({ rule }) => rule)).toContain('data/compared');
  });
});
