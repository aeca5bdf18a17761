import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { defineScenario, program } from '@barksim/authoring';
import { firstSeeds } from '@barksim/fuzzer';
import { SLOW, workingDirectory } from '../../../../test-kit.ts';
import { runCampaign } from '../../src/runs/runs.ts';
import { installPackages } from '../support/install-packages.ts';
import { barksim, parsed } from '../support/run-barksim.ts';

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
  expect(failures[0]!.failure!.story).toBeUndefined();
});

it('view says in one line why it cannot repeat a run in which nodes share an object', SLOW, async () => {
  installPackages();
  fs.writeFileSync(path.join(workingDirectory(), 'package.json'), '{}');
  fs.writeFileSync(
    path.join(workingDirectory(), 'shared.sim.mjs'),
    `import { defineScenario, program } from 'barksim';
const list = [];
const appender = program({
  start: (node) => (node.after('50ms', 'tick'), { list }),
  timers: { tick: (state) => void state.list.push(1) },
});
export default defineScenario({ name: 'shared', nodes: { n: [2, appender] }, faults: ['crash'] });`,
  );
  const [{ file }] = parsed(await barksim(['fuzz', 'shared', '--seeds', '3', '--json'])).failures;
  expect(await barksim(['view', file, '--format', 'mermaid'])).toMatchObject({
    status: 3,
    stderr: expect.stringMatching(/^barksim: .* Nodes may share an object: .*\n$/),
  });
});
