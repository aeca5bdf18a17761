import { expect, it } from 'vitest';
import { always, defineScenario, program } from '@barksim/authoring';
import { withStory } from '@barksim/debugger';
import { failureOf, runSeed } from '@barksim/sim-core';

it('the story points out an object shared between nodes as a possible cause in a non-strict run', () => {
  const shared = { count: 0 };
  const counter = program({
    start(node) {
      node.after('1ms', 'tick');
      shared.count = 0;
      return { shared };
    },
    timers: { tick: (state, node) => void node.after((state.shared.count += 1), 'tick') },
  });
  const checks = [always('is small', ({ n }) => n[0].state.shared.count < 9)];
  const scenario = defineScenario({ name: 'shared', nodes: { n: [2, counter] }, faults: [], checks });
  const { story } = withStory(scenario, failureOf(scenario, runSeed(scenario, '0'))!);
  expect(story!.lines).toMatchObject([{ text: expect.stringContaining('an object that nodes share') }]);
});
