import { defineScenario, nodeProcess, type ProcessOptions, type Scenario } from 'barksim';

const scenario = (name: string, options?: ProcessOptions): Scenario =>
  defineScenario({
    name,
    nodes: { app: nodeProcess(new URL('app.mjs', import.meta.url), options) },
    faults: ['pause'],
  });

export const published = scenario('lockfile');

export const control = scenario('lockfile/control', { env: { STALE_MILLIS: '86400000' } });
