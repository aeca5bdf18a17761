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

export const published = scenario('write-file-atomic');

export const control = scenario('write-file-atomic/control', {
  patch: {
    'write-file-atomic/lib/index.js': { '(fs.write)(fd, String(data), 0,': '(fs.writeFile)(fd, String(data),' },
  },
});
