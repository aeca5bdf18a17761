// A save may fail, but it must never leave a truncated file.
import assert from 'node:assert/strict';
import { defineScenario, nodeProcess, type ProcessOptions, type Scenario } from 'barksim';

const BYTES = 15_000;

const save = () => fetch('http://app/settings', { method: 'PUT', body: Buffer.alloc(BYTES) });

const scenario = (name: string, options?: ProcessOptions): Scenario =>
  defineScenario({
    name,
    nodes: { app: nodeProcess(new URL('app.mjs', import.meta.url), options) },
    faults: ['disk-full'],
    test: { clients: 1, steps: 4 },
    setup: save,
    workload: {
      async save() {
        await save();
        const size = Number(await (await fetch('http://app/size')).text());
        assert.ok(size === BYTES, `the file has ${size} of ${BYTES} bytes`);
      },
    },
  });

export const published = scenario('atomically');

export const control = scenario('atomically/control', {
  patch: {
    'atomically/dist/index.js': {
      '.write(retryOptions)(fd, data, 0, options': '.writeFile(retryOptions)(fd, data, options',
    },
  },
});
