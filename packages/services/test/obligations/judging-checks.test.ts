/** Tests the rules that detect missing and vacuous checks. */
import { describe, expect, it } from 'vitest';
import { always, at, defineScenario, program, type ScenarioOptions } from '@barksim/authoring';
import { firstSeeds, runCampaign, verdictOf } from '@barksim/fuzzer';
import { nodeProcess } from '@barksim/services';
import { callFromEventLoop, NO_FAULTS, runSeed, type Scenario } from '@barksim/sim-core';
import { SLOW } from '../../../../testing/test-kit.ts';
import * as scenarios from '../fixtures/workload/final-checks.sim.ts';

const fuzz = (scenario: Scenario) => runCampaign({ scenario, seeds: firstSeeds(1), checksSample: false });
const runWithoutFaults = (scenario: Scenario) => callFromEventLoop(() => runSeed(scenario, NO_FAULTS));

describe('a state machine scenario', () => {
  const job = program({
    start(node): { isDone: boolean; isBusy?: true } {
      node.after('1s', 'begin');
      node.after('2s', 'end');
      return { isDone: false };
    },
    timers: {
      begin: (state) => void (state.isBusy = true),
      end(state) {
        delete state.isBusy;
        state.isDone = true;
      },
    },
  });
  async function gapsOf(options: Partial<ScenarioOptions<any, any>>): Promise<string[]> {
    const result = await fuzz(defineScenario({ name: 'job', nodes: { job }, faults: [], ...options }));
    expect(result.failures).toEqual([]);
    return result.gaps.map(({ rule, subject }) => (subject === undefined ? rule : `${rule}:${subject}`));
  }

  it('needs a check, either in `checks` or in a handler', async () => {
    const checking = program({
      start: (node) => node.after('1s', 'check'),
      timers: { check: (_state, node) => node.probe.always(true, 'holds', 'it holds', '') },
    });
    expect(await gapsOf({ checks: () => [] })).toEqual(['checks/exist']);
    expect(await gapsOf({ nodes: { checking } })).toEqual([]);
    expect(await gapsOf({ rules: { disable: ['checks/exist'] } })).toEqual([]);
  });

  it('reports a check that never runs, even if another has the same name', async () => {
    const first = always({ name: 'ok', expected: 'first' }, () => true);
    const late = at('50s', { name: 'ok', expected: 'late' }, () => true);
    expect(await gapsOf({ checks: [first, late] })).toEqual(['checks/run:ok #2']);
    expect(await gapsOf({ checks: [first, late], rules: { disable: ['checks/run:ok #2'] } })).toEqual([]);
  });

  it('is not tested if a condition reads a field that never exists', async () => {
    const checks = [always('no error', (nodes: any) => !nodes.job.state.hasFailed)];
    expect(await gapsOf({ checks })).toEqual(['checks/fields-exist:hasFailed']);
    const guarded = always('no error', (nodes: any) => !nodes.job.up || false);
    expect(await gapsOf({ checks: [guarded] })).toEqual(['checks/fields-exist:up']);
  });

  it('reports a missing field even if another group has it, or another condition clones a state', async () => {
    const other = program({ start: () => ({ hasFailed: false }) });
    const checks = [
      always('is plain', (nodes: any) => structuredClone(nodes.job.state) !== null),
      always('no error', (nodes: any) => !nodes.job.state.hasFailed),
    ];
    expect(await gapsOf({ nodes: { job, other }, checks })).toEqual(['checks/fields-exist:hasFailed']);
  });

  it('reports a field that is only read after a fault, unless the fault-free run sets it', async () => {
    const checks = [
      always('no error', (nodes: any) => nodes.job.isUp || !nodes.job.state.hasFailed),
      always('is not stuck', (nodes: any) => nodes.job.isUp || !nodes.job.state.isBusy),
    ];
    const idle = program({ start: (node) => node.after('3s', 'wake'), timers: { wake() {} } });
    const faults = { draw: () => ({ settings: {}, faults: [{ kind: 'crash', at: 1_000, nodes: [0] }] as const }) };
    const scenario = defineScenario({ name: 'job', nodes: { job, idle }, faults, checks });
    const { gaps } = await runCampaign({ scenario, seeds: firstSeeds(1) });
    expect(gaps).toMatchObject([{ rule: 'checks/fields-exist', subject: 'hasFailed' }]);
  });

  it('may read a field that exists only for a while, and may clone a state', async () => {
    expect(await gapsOf({ checks: [at('5s', 'is idle', (nodes: any) => !nodes.job.state.isBusy)] })).toEqual([]);
    expect(
      await gapsOf({ checks: [at('5s', 'done', (nodes: any) => structuredClone(nodes.job.state).isDone)] }),
    ).toEqual([]);
  });
});

it('a condition that forgets `exposed` is not tested', SLOW, async () => {
  const scenario = defineScenario({
    name: 'store',
    nodes: { store: nodeProcess('test/fixtures/workload/store.mjs') },
    faults: [],
    checks: [always('no debt', (nodes: any) => !nodes.store.state.debt)],
  });
  expect((await fuzz(scenario)).gaps).toMatchObject([{ rule: 'checks/fields-exist', subject: 'debt' }]);
});

describe('a final check', () => {
  it('that compares what the system returns passes without a warning', SLOW, async () => {
    expect(await fuzz(scenarios.strict)).toMatchObject({ failures: [], gaps: [], remarks: [] });
  });

  it('that never reads anything is not tested', SLOW, async () => {
    expect(await fuzz(scenarios.withoutReads)).toMatchObject({ gaps: [{ rule: 'checks/read' }], remarks: [] });
  });

  it('that passes after a wipe gets a warning, which does not affect the verdict or totals', SLOW, async () => {
    const result = await fuzz(scenarios.blind);
    expect(result.remarks).toMatchObject([{ kind: 'warning', title: expect.stringContaining('checks/notice-loss') }]);
    expect([verdictOf(result), result.faults, result.tested.checks['finalCheck']]).toEqual(['pass', {}, 1]);
  });

  it('that passes after a wipe is not tested with `failOnWarnings`', SLOW, async () => {
    expect(await fuzz(scenarios.strictlyBlind)).toMatchObject({ gaps: [{ rule: 'checks/notice-loss' }], remarks: [] });
  });

  it('that consumes its list gets the same warning', SLOW, async () => {
    expect((await fuzz(scenarios.draining)).remarks).toMatchObject([
      { seen: expect.stringContaining('loops over a list, do not remove items from it') },
    ]);
  });

  it('need not notice a wipe if the steps only read', SLOW, async () => {
    expect(await fuzz(scenarios.readOnly)).toMatchObject({ gaps: [], remarks: [] });
  });

  it.each([
    ['a body read', scenarios.unreadBody, 'json() on fetch(http://store/ready)'],
    ['its requests', scenarios.asyncEvery, 'fetch(http://store/ready)'],
  ])('that does not await %s is a usage error', SLOW, async (_what, scenario, call) => {
    await expect(runWithoutFaults(scenario)).rejects.toThrow(`finalCheck returns while ${call} is in progress`);
  });

  it.each([
    ['it aborted', scenarios.aborting],
    ['a failed attempt left pending', scenarios.failingOnce],
    ['other code sent', scenarios.besidePoller],
  ])('need not await a request that %s', SLOW, async (_what, scenario) => {
    expect((await runWithoutFaults(scenario)).verdict).toBe('pass');
  });
});
