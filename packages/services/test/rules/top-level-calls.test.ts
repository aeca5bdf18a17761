import { defineScenario } from '@barksim/authoring';
import { callFromEventLoop, NO_FAULTS, runSeed } from '@barksim/sim-core';
import { expect, it, onTestFinished, vi } from 'vitest';
import { nodeProcess } from '../../src/index.ts';
import { writeFiles } from '../support/run-programs.ts';

const MAIN = 'async function main() { await boot(); await new Promise(() => {}); }';
const FILES = {
  'framework.cjs': `const work = () => { for (let n = 0; n < 5000; n++) Promise.resolve(); };
    work();
    exports.boot = async () => { await null; work(); };`,
  'app.cjs': `const { boot } = require('./framework.cjs'); ${MAIN}
    for (let n = 0; n < 400; n++) Promise.resolve();
    main();`,
  'app.mjs': `import { AsyncLocalStorage } from 'node:async_hooks'; import { boot } from './framework.cjs'; ${MAIN}
    await new AsyncLocalStorage().run(1, boot); await { then: (go) => go() }; for await (const each of [boot()]);
    main();`,
};

it.each(['app.cjs', 'app.mjs'])(
  '%s: a main() that waits forever is found after thousands of promises, with few stack traces',
  async (file) => {
    const scenario = defineScenario({ name: 'boot', nodes: { app: nodeProcess(`${writeFiles(FILES)}/${file}`) } });
    const capture = vi.spyOn(Error, 'captureStackTrace');
    onTestFinished(() => capture.mockRestore());
    const { violations } = await callFromEventLoop(() => runSeed(scenario, NO_FAULTS));
    expect(violations[0]?.seen).toContain(`${file}:3 is still pending`);
    expect(capture.mock.calls.length).toBeLessThan(500);
  },
);
