import { defineScenario, nodeProcess, type ProcessOptions, type Scenario } from 'barksim';

const scenario = (name: string, options?: ProcessOptions): Scenario =>
  defineScenario({
    name,
    nodes: { app: nodeProcess(new URL('app.mjs', import.meta.url), options) },
    faults: [],
    duration: '2s',
  });

export const published = scenario('tail-file');

export const control = scenario('tail-file/control', {
  patch: {
    '@logdna/tail-file/lib/tail-file.js': {
      ', start: this[kStartPos]': ', start: this[kStartPos], fd: this[kFileHandle].fd, autoClose: false',
    },
  },
});
