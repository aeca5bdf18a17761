import { MINUTE, runSeed, type Scenario } from '@barksim/sim-core';
import { defineScenario, eventually, program } from '@barksim/authoring';
import { examineFailure, firstRunOf } from '../src/index.ts';
import { expect, it } from 'vitest';

/** Its check never holds. Only the time of one early event depends on `delayMicros`. */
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

it('a repetition without the overtime notices a difference before the violation', () => {
  let runs = 0;
  expect(examine(stuck(() => 1)).divergence).toBeUndefined();
  expect(examine(stuck(() => (runs += 1))).divergence).toBeDefined();
});
