import { defineScenario, nodeProcess, type ProcessOptions, type Scenario } from 'barksim';

const scenario = (name: string, options?: ProcessOptions): Scenario =>
  defineScenario({
    name,
    nodes: {
      server: nodeProcess(new URL('server.mjs', import.meta.url)),
      client: nodeProcess(new URL('client.mjs', import.meta.url), options),
    },
    faults: { kinds: ['disk-full'], on: ['client'] },
    duration: '15s',
  });

export const published = scenario('node-downloader-helper');

export const control = scenario('node-downloader-helper/control', {
  patch: {
    'node-downloader-helper/dist/index.js': {
      "'bytes='+this.__downloaded": "'bytes='+(this.__downloaded=this.__getFilesizeInBytes(this.__filePath))",
    },
  },
});
