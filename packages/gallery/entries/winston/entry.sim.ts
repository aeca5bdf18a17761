// Checks that every logged line ends up in a file.
import assert from 'node:assert/strict';
import { defineScenario, nodeProcess, type ProcessOptions, type Scenario } from 'barksim';

let logged = 0;

const scenario = (name: string, options?: ProcessOptions): Scenario =>
  defineScenario({
    name,
    nodes: { app: nodeProcess(new URL('app.mjs', import.meta.url), options) },
    faults: [],
    test: { clients: 1, steps: 6 },
    workload: {
      async log() {
        logged += 1;
        await fetch('http://app/log', { method: 'POST', body: `line ${logged}` });
      },
    },
    async finalCheck() {
      const count = Number(await (await fetch('http://app/count')).text());
      assert.ok(count === logged, `the files have ${count} of ${logged} lines`);
    },
    recoversWithin: '2s',
  });

export const published = scenario('winston');

export const control = scenario('winston/control', {
  patch: {
    'winston/lib/winston/transports/file.js': {
      "this._dest.once('close', ": "((next) => (this._dest.closed ? next() : this._dest.once('close', next)))(",
    },
  },
});
