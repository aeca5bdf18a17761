import { defineScenario, nodeProcess, type ProcessOptions, type Scenario } from 'barksim';

const scenario = (name: string, options?: ProcessOptions): Scenario =>
  defineScenario({
    name,
    nodes: { app: nodeProcess(new URL('app.mjs', import.meta.url), options) },
    faults: ['crash', 'reordered-writes', 'torn-write'],
  });

export const published = scenario('steno');

export const control = scenario('steno/control', {
  patch: { 'steno/lib/index.js': { "data, 'utf-8'": 'data, { flush: true }' } },
});
