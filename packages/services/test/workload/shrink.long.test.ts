/** Tests the shrinker on scenarios with processes. */
import { describe, expect, it } from 'vitest';
import { describeFailure } from '@barksim/debugger';
import { shrinkFailure, type ShrinkOptions, type ShrinkProgress } from '@barksim/fuzzer';
import {
  callFromEventLoop,
  failureOf,
  NO_FAULTS,
  runSeed,
  SECOND,
  type CallFault,
  type Failure,
  type Fault,
  type Plan,
  type Scenario,
} from '@barksim/sim-core';
import * as scenarios from '../fixtures/workload/store.sim.ts';

const STORE = 0;
const TEST = 1;
const FAULTS_END_MICROS = 20 * SECOND;

const pause = (seconds: number): Fault => ({
  kind: 'pause',
  nodes: [STORE],
  at: seconds * SECOND,
  until: seconds * SECOND + 1_000,
});

const onAdd = (action: CallFault['action'], occurrence: number): CallFault => ({
  kind: 'call-fault',
  nodes: [TEST],
  call: 'POST store/add',
  action,
  occurrence,
  at: 4 * SECOND,
  until: FAULTS_END_MICROS,
});

/** It takes both of these faults to make the first step last more than a second. */
const DELAY_AND_PAUSE: readonly Fault[] = [
  { ...onAdd('delay', 1), durationMicros: 600_000 },
  { kind: 'pause', nodes: [STORE], at: 5_500_000, until: 6_200_000 },
];

/** Returns the failure of a run with these faults and one step each second. The clients take turns. */
function failWith(scenario: Scenario, faults: readonly Fault[], name = 'add', clients = 1): Promise<Failure> {
  return callFromEventLoop(() => {
    const { settings, workload } = runSeed(scenario, NO_FAULTS, { maxEvents: 1, checksEnd: false }).plan;
    const steps = [5, 6, 7, 8, 9, 10].map((number) => ({
      name,
      number,
      client: 1 + (number % clients),
      atMicros: number * SECOND,
      seed: 0,
    }));
    const { isSelfPaced: _isSelfPaced, ...timed } = { ...workload!, steps };
    const plan: Plan = { settings, faults, workload: timed, faultsEndMicros: FAULTS_END_MICROS };
    return failureOf(scenario, runSeed(scenario, '1', { plan }))!;
  });
}

async function shrink(scenario: Scenario, faults: readonly Fault[], options?: ShrinkOptions): Promise<Failure> {
  return (await shrinkFailure(scenario, await failWith(scenario, faults), options))!;
}

describe('shrinking a service failure', () => {
  it('removes all faults if the bug needs none, and keeps the verdict from the full wait', async () => {
    const { plan, violation } = await shrink(scenarios.stuck, [pause(6), onAdd('fail', 2), pause(8)]);
    expect([plan.faults, plan.interventions, plan.workload!.steps.length]).toEqual([[], undefined, 1]);
    expect(violation.seen).toContain('still failing after 6m');
  });

  it('removes the steps before the call that a fault hits', async () => {
    const { plan } = await shrink(scenarios.unconfirmed, [pause(6), onAdd('lose-reply', 5), onAdd('fail', 50)]);
    expect(plan.faults).toMatchObject([{ action: 'lose-reply', occurrence: 1 }]);
    expect(plan.workload!.steps).toHaveLength(1);
  });

  it('keeps a fault if the system is merely slow without it', async () => {
    const { plan } = await shrink(scenarios.slowAndUnconfirmed, [onAdd('lose-reply', 1)]);
    expect(plan.faults).toMatchObject([{ action: 'lose-reply' }]);
  });

  it('quickly reproduces a race without the fault that originally made the steps overlap', async () => {
    const overlap: Fault = { kind: 'pause', nodes: [STORE], at: 8_500_000, until: 10_500_000 };
    const failure = await failWith(scenarios.racy, [pause(5), pause(6), pause(7), overlap], 'count', 2);
    const stop = new AbortController();
    const onProgress = ({ runs }: ShrinkProgress): void => void (runs === 4 && stop.abort());
    const shrunk = await shrinkFailure(scenarios.racy, failure, { onProgress, signal: stop.signal });
    expect(shrunk!.plan.faults).toEqual([]);
  });

  it('replaces a combination of faults with a single fault that the scenario allows', async () => {
    const { plan } = await shrink(scenarios.impatientUnderTargeting, DELAY_AND_PAUSE);
    expect(plan.faults).toMatchObject([{ kind: 'call-fault', call: 'POST store/add' }]);
  });

  it('never introduces a fault that the scenario would not generate', async () => {
    const { plan, foundIn } = await shrink(scenarios.impatient, DELAY_AND_PAUSE);
    expect(plan.faults).toMatchObject([{ action: 'delay' }, { kind: 'pause' }]);
    expect(foundIn).not.toHaveProperty('maxEvents');
  });

  it('counts loaded modules in its budget', async () => {
    const scenario = scenarios.unconfirmed;
    const failure = await failWith(scenario, [onAdd('lose-reply', 1)]);
    const [found, withoutFaults] = await callFromEventLoop(() =>
      [failure.plan, { ...failure.plan, faults: [] }].map((plan) => runSeed(scenario, '1', { plan })),
    );
    const progress: ShrinkProgress[] = [];
    await shrinkFailure(scenario, failure, { maxEvents: 1, onProgress: (each) => progress.push(each) });
    expect(found!.extraWork).toBeGreaterThan(0);
    expect(progress).toHaveLength(1);
    expect(progress[0]!.events).toBeGreaterThan(found!.events + withoutFaults!.events + 2 * found!.extraWork);
  });

  it('says in the report that the search hit its time limit', async () => {
    const shrunk = await shrink(scenarios.unconfirmed, [onAdd('lose-reply', 1)], { limitMillis: 0 });
    expect(shrunk.plan.workload!.steps).toHaveLength(6);
    expect(describeFailure(shrunk, undefined).replaceAll(/\s+/g, ' ')).toContain('stopped at its time limit');
  });
});
