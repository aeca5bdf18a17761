import { expect, it } from 'vitest';
import { defineScenario, firstSeeds, program, runCampaign } from '../src/index.ts';

it('a campaign names a default that its nodes share, and reports a run that fails again', async () => {
  const DEFAULTS = { list: [] as number[] };
  const appender = program({
    start(node) {
      node.after('50ms', 'tick');
      return { ...DEFAULTS };
    },
    timers: { tick: (state) => void state.list.push(1) },
  });
  const scenario = defineScenario({ name: 'defaults', nodes: { n: [2, appender] }, faults: ['crash'] });
  const { failures, nondeterministic } = await runCampaign({ scenario, seeds: firstSeeds(3) });
  expect(nondeterministic).toEqual([]);
  expect(failures).toMatchObject([
    { failure: { options: { strict: true }, violation: { seen: expect.stringContaining('is the same object as') } } },
  ]);
});
