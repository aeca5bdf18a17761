import { defineScenario, nodeProcess, type ProcessOptions, type Scenario } from 'barksim';

const scenario = (name: string, options?: ProcessOptions): Scenario =>
  defineScenario({
    name,
    nodes: { app: nodeProcess(new URL('app.mjs', import.meta.url), options) },
    faults: ['clock-step'],
  });

export const published = scenario('proper-lockfile');

export const control = scenario('proper-lockfile/control', { env: { STALE_MILLIS: '86400000' } });
