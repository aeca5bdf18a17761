import { defineScenario } from '@barksim/authoring';
import { callFromEventLoop, NO_FAULTS, runSeed } from '@barksim/sim-core';
import { expect, it, onTestFinished, vi } from 'vitest';
import { nodeProcess } from '../../src/index.ts';
import { writeFiles } from '../support/run-programs.ts';

it('a main() that waits forever is found in a boot of 10,000 promises, with few stack traces', async () => {
  const folder = writeFiles({
    'framework.cjs': `exports.boot = () => { for (let n = 0; n < 5000; n++) Promise.resolve(); }; exports.boot();`,
    'app.cjs': `const { boot } = require('./framework.cjs');
      async function main() { boot(); await new Promise(() => {}); }
      main();`,
  });
  const scenario = defineScenario({ name: 'boot', nodes: { app: nodeProcess(`${folder}/app.cjs`) } });
  const capture = vi.spyOn(Error, 'captureStackTrace');
  onTestFinished(() => capture.mockRestore());
  const { violations } = await callFromEventLoop(() => runSeed(scenario, NO_FAULTS));
  expect(violations[0]?.seen).toContain('app.cjs:3 still waits');
  expect(capture.mock.calls.length).toBeLessThan(500);
});
