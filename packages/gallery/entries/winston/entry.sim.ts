import { defineScenario, nodeProcess, type ProcessOptions, type Scenario } from 'barksim';

const scenario = (name: string, options?: ProcessOptions): Scenario =>
  defineScenario({
    name,
    nodes: { app: nodeProcess(new URL('app.mjs', import.meta.url), options) },
    faults: [],
    duration: '10s',
  });

export const published = scenario('winston');

export const control = scenario('winston/control', {
  patch: {
    'winston/lib/winston/transports/file.js': {
      "this._dest.once('close', ": "((next) => (this._dest.closed ? next() : this._dest.once('close', next)))(",
    },
  },
});
