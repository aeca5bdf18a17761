import { defineScenario, nodeProcess, type ProcessOptions, type Scenario } from 'barksim';

const scenario = (name: string, options?: ProcessOptions): Scenario =>
  defineScenario({
    name,
    nodes: { app: nodeProcess(new URL('app.mjs', import.meta.url), options) },
    faults: [],
  });

export const published = scenario('winston-daily-rotate-file');

export const control = scenario('winston-daily-rotate-file/control', {
  patch: {
    'winston-daily-rotate-file/daily-rotate-file.js': {
      '(oldFile) => {': `async (oldFile) => { await require('events').once(this.logStream, 'finish');`,
    },
  },
});
