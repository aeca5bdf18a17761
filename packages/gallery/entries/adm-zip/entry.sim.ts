import { defineScenario, nodeProcess, type ProcessOptions, type Scenario } from 'barksim';

const scenario = (name: string, options?: ProcessOptions): Scenario =>
  defineScenario({
    name,
    nodes: { app: nodeProcess(new URL('app.mjs', import.meta.url), options) },
    faults: ['disk-full'],
  });

export const published = scenario('adm-zip');

export const control = scenario('adm-zip/control', {
  patch: { 'adm-zip/util/utils.js': { 'writeSync(fd, content, 0, content.length, 0)': 'writeFileSync(fd, content)' } },
});
