import { defineScenario, nodeProcess, type ProcessOptions, type Scenario } from 'barksim';

const scenario = (name: string, options?: ProcessOptions): Scenario =>
  defineScenario({
    name,
    nodes: { app: nodeProcess(new URL('app.mjs', import.meta.url), options) },
    faults: ['disk-full'],
  });

export const published = scenario('write-file-atomic');

export const control = scenario('write-file-atomic/control', {
  patch: {
    'write-file-atomic/lib/index.js': { '(fs.write)(fd, String(data), 0,': '(fs.writeFile)(fd, String(data),' },
  },
});
