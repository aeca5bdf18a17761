// Logs a little more than fits in one file. Every line must be in a file or in an archive.
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { defineScenario, nodeProcess, type ProcessOptions, type Scenario } from 'barksim';

let logged = 0;

const scenario = (name: string, options?: ProcessOptions): Scenario =>
  defineScenario({
    name,
    nodes: { app: nodeProcess(new URL('app.mjs', import.meta.url), options) },
    faults: [],
    test: { clients: 1, steps: 1 },
    workload: {
      async log() {
        await fetch('http://app/log/40', { method: 'POST' });
        logged += 40;
        await sleep(1000);
        const count = Number(await (await fetch('http://app/count')).text());
        assert.ok(count === logged, `${count} of ${logged} lines are left`);
      },
    },
  });

export const published = scenario('winston-daily-rotate-file');

export const control = scenario('winston-daily-rotate-file/control', {
  patch: {
    'winston-daily-rotate-file/daily-rotate-file.js': {
      '(oldFile) => {': `async (oldFile) => { await require('events').once(this.logStream, 'finish');`,
    },
  },
});
