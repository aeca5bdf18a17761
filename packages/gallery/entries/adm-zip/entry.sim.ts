// Extraction may fail, but if it succeeds, the file must be complete.
import assert from 'node:assert/strict';
import { defineScenario, nodeProcess, type ProcessOptions, type Scenario } from 'barksim';

const BYTES = 50_000;

const scenario = (name: string, options?: ProcessOptions): Scenario =>
  defineScenario({
    name,
    nodes: { app: nodeProcess(new URL('app.mjs', import.meta.url), options) },
    faults: ['disk-full'],
    test: { clients: 1, steps: 4 },
    workload: {
      async unpack() {
        if (!(await fetch('http://app/unpack', { method: 'POST' })).ok) return;
        const size = Number(await (await fetch('http://app/size')).text());
        assert.ok(size === BYTES, `the file has ${size} of ${BYTES} bytes`);
      },
    },
  });

export const published = scenario('adm-zip');

export const control = scenario('adm-zip/control', {
  patch: { 'adm-zip/util/utils.js': { 'writeSync(fd, content, 0, content.length, 0)': 'writeFileSync(fd, content)' } },
});
