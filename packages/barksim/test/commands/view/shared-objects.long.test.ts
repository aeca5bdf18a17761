import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { workingDirectory } from '../../../../../test-kit.ts';
import { installPackages } from '../../support/install-packages.ts';
import { barksim, parsed } from '../../support/run-barksim.ts';

it('view says in one line why it cannot repeat a run in which nodes share an object', async () => {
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
  expect(JSON.parse(fs.readFileSync(path.join(workingDirectory(), file), 'utf8')).story).toBeUndefined();
  expect(await barksim(['view', file, '--format', 'mermaid'])).toMatchObject({
    status: 3,
    stderr: expect.stringMatching(/^barksim: .* Nodes may share an object: .*\n$/),
  });
});
