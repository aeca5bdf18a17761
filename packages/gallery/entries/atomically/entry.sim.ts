import { defineScenario, nodeProcess, type ProcessOptions, type Scenario } from 'barksim';

const scenario = (name: string, options?: ProcessOptions): Scenario =>
  defineScenario({
    name,
    nodes: { app: nodeProcess(new URL('app.mjs', import.meta.url), options) },
    faults: ['disk-full'],
  });

export const published = scenario('atomically');

export const control = scenario('atomically/control', {
  patch: {
    'atomically/dist/index.js': {
      '.write(retryOptions)(fd, data, 0, options': '.writeFile(retryOptions)(fd, data, options',
    },
  },
});
