import { expect, it } from 'vitest';
import { runSeed, SECOND, Timeline, type Scenario } from '@barksim/sim-core';
import { defineScenario, eventually, program, type Check, type ScenarioOptions } from '../src/index.ts';

const clock = program({
  start(node) {
    node.after(SECOND, 'tick');
    return { seconds: 0 };
  },
  timers: {
    tick(state, node) {
      state.seconds += 1;
      node.after(SECOND, 'tick');
    },
  },
});

function holdsAfter(seconds: number, options: Partial<ScenarioOptions<any, any>> = {}, ...others: Check[]): Scenario {
  const checks = [eventually('late', (nodes) => nodes.clock.state.seconds >= seconds), ...others];
  return defineScenario({ name: 'clock', nodes: { clock }, faults: [], checks, ...options });
}

it('ends a run at the planned time if its checks hold', () => {
  expect(runSeed(holdsAfter(5), '1')).toMatchObject({ verdict: 'pass', simulatedMicros: 10 * SECOND });
});

it.each([{ duration: '5s' }, { recoversWithin: '1s' }] as const)(
  'does not run checks earlier in a shrunk plan: %j',
  (options) => {
    const plan = { settings: null, faults: [], faultsEndMicros: 0 };
    expect(runSeed(holdsAfter(4, options), '1', { plan }).verdict).toBe('pass');
  },
);

it('continues until a check holds and records how long that took', () => {
  const { verdict, simulatedMicros, coverage, tested } = runSeed(holdsAfter(12), '1');
  expect([verdict, tested.checks, coverage]).toEqual(['pass', { late: 1 }, { 'recovered/7s/late': 1 }]);
  expect(simulatedMicros).toBeLessThan(13 * SECOND);
});

it('reports a check that never holds as stuck, at the time it first failed', () => {
  expect(runSeed(holdsAfter(1_000), '1').violations).toMatchObject([
    { seen: 'the check returned false (still failing after 1m without faults)', atMicros: 10 * SECOND },
  ]);
});

it('requires all checks to hold at the same time', () => {
  const early = eventually('early', (nodes) => nodes.clock.state.seconds < 15);
  expect(runSeed(holdsAfter(20, {}, early), '1').violations).toMatchObject([{ property: 'early' }]);
});

it('does not wait beyond `duration` or `recoversWithin`', () => {
  expect(runSeed(holdsAfter(12, { duration: '10s' }), '1').verdict).toBe('violation');
  expect(runSeed(holdsAfter(12, { recoversWithin: '5s' }), '1').verdict).toBe('violation');
  expect(runSeed(holdsAfter(9, { recoversWithin: '2s' }), '1').verdict).toBe('violation');
  expect(runSeed(holdsAfter(12, { recoversWithin: '7s' }), '1').verdict).toBe('pass');
});

it('lets a timeline seek into overtime from checkpoints', () => {
  const timeline = new Timeline(holdsAfter(30), '1', { checkpointEvery: 5 });
  expect(timeline.worldAt(timeline.totalEvents).fingerprint.toString()).toBe(timeline.fingerprint);
  expect(timeline.worldAt(timeline.indexAt(20.1 * SECOND)).view.stateOf(0)).toEqual({ seconds: 20 });
});

it('replays only the first minute of a long wait, even if it has few events', () => {
  const violation = runSeed(holdsAfter(1_000), '1').violations[0]!;
  const short = runSeed(holdsAfter(1_000), '1', { shortOvertime: { violation, laterEvents: Infinity } });
  expect(short.violations).toEqual([violation]);
  expect(short.simulatedMicros - violation.atMicros).toBeLessThan(70 * SECOND);
});

it('cuts overtime short only if the check fails at the same event as a known violation', () => {
  const [violation] = runSeed(holdsAfter(1_000), '1').violations;
  const short = runSeed(holdsAfter(1_000), '1', { shortOvertime: { violation: violation!, laterEvents: 6 } });
  expect(short).toMatchObject({ violations: [violation], events: violation!.eventIndex + 6 });
  const other = { violation: { ...violation!, eventIndex: 1 }, laterEvents: 0 };
  expect(runSeed(holdsAfter(30), '1', { shortOvertime: other }).verdict).toBe('pass');
});
