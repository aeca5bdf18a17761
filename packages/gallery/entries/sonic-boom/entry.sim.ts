import { defineScenario, nodeProcess, type ProcessOptions, type Scenario } from 'barksim';

const scenario = (name: string, options?: ProcessOptions): Scenario =>
  defineScenario({
    name,
    nodes: { app: nodeProcess(new URL('app.mjs', import.meta.url), options) },
    faults: [],
    duration: '5s',
  });

export const published = scenario('sonic-boom');

export const control = scenario('sonic-boom/control', {
  patch: { 'sonic-boom/index.js': { 'if (this._reopening)': 'if (this._reopening && !this._ending)' } },
});
