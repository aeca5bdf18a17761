import { MINUTE, runSeed, type NodeSpec, type RuntimeProbe, type Scenario } from '@barksim/sim-core';
import { defineScenario, eventually, program } from '@barksim/authoring';
import { SLOW } from '../../../testing/test-kit.ts';
import { examineFailure, firstRunOf } from '../src/index.ts';
import { expect, it } from 'vitest';

/** Returns a scenario whose check never passes. `delayMicros` only affects the timing of one early event. */
function stuck(delayMicros: () => number): Scenario {
  const poller = program({
    start(node) {
      node.after(delayMicros(), 'once');
      node.after(0, 'poll');
      return {};
    },
    timers: { once() {}, poll: (_state, node) => void node.after(MINUTE / 12_000, 'poll') },
  });
  return defineScenario({ name: 'stuck', nodes: { poller }, faults: [], checks: [eventually('done', () => false)] });
}

function examine(scenario: Scenario): ReturnType<typeof examineFailure> {
  const report = runSeed(scenario, '1');
  const first = firstRunOf(scenario, report, {}, report.violations[0]!);
  expect(first.fingerprintAtViolation).toBeDefined();
  return examineFailure(scenario, '1', {}, first);
}

it('a rerun that skips overtime still detects a difference before the violation', SLOW, () => {
  let runs = 0;
  expect(examine(stuck(() => 1)).divergence).toBeUndefined();
  expect(examine(stuck(() => (runs += 1))).divergence).toBeDefined();
});

it('a run with `endsAtFocus` stops at the focused finding rather than an earlier one', () => {
  const base = stuck(() => 1);
  const findingAt = (subject: string, atMicros: number): NodeSpec => ({
    name: subject,
    options: {},
    program: {
      kind: 'reporter',
      messageTypes: [],
      timerTypes: ['report'],
      start: (host) => ({ timer: host.after(atMicros, { type: 'report' }) }),
      onMessage() {},
      onTimer: (_state, _timer, host) =>
        (host.probe as RuntimeProbe).report({ rule: 'operations/succeed', subject, expected: '', seen: '' }),
    },
  });
  const nodes = [findingAt('a', 100), findingAt('b', 200), findingAt('c', 300)];
  const scenario: Scenario = { ...base, build: (plan) => ({ ...base.build(plan), nodes, deadlines: [] }) };
  const options = { focus: 'operations/succeed: b', untilMicros: 1_000 };
  const whole = runSeed(scenario, '1', options);
  const short = runSeed(scenario, '1', { ...options, endsAtFocus: true });
  expect([whole.events, short.events]).toEqual([3, 2]);
  expect(short.violations[0]).toEqual(whole.violations[0]);
});
