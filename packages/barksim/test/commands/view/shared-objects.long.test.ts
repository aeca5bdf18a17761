import { expect, it } from 'vitest';
import { writeProject } from '../../../../../testing/test-kit.ts';
import { installPackages } from '../../support/install-packages.ts';
import { barksim, parsed } from '../../support/run-barksim.ts';
import { readProjectFile } from '../../support/tiny-project.ts';

it('view says in one line why it cannot repeat a run in which nodes share an object', async () => {
  installPackages();
  const scenario = `import { defineScenario, program } from 'barksim';
const list = [];
const appender = program({
  start: (node) => (node.after('50ms', 'tick'), { list }),
  timers: { tick: (state) => void state.list.push(1) },
});
export default defineScenario({ name: 'shared', nodes: { n: [2, appender] }, faults: ['crash'] });`;
  writeProject({ 'package.json': {}, 'shared.sim.mjs': scenario });
  const [{ file }] = parsed(await barksim(['fuzz', 'shared', '--seeds', '3', '--json'])).failures;
  expect(JSON.parse(readProjectFile(file)).story).toBeUndefined();
  expect(await barksim(['view', file, '--format', 'mermaid'])).toMatchObject({
    status: 3,
    stderr: expect.stringMatching(/^barksim: .* an object that nodes share, .*\n$/),
  });
});
