import { defineScenario, nodeProcess, type ProcessOptions, type Scenario } from 'barksim';

const scenario = (name: string, options?: ProcessOptions): Scenario =>
  defineScenario({
    name,
    nodes: {
      editor: nodeProcess(new URL('editor.mjs', import.meta.url), { waitFor: ['server:80'] }),
      server: nodeProcess(new URL('server.mjs', import.meta.url), options),
    },
    faults: { kinds: ['disk-full'], on: ['server'], orderedMessages: true },
  });

export const published = scenario('hocuspocus');

export const control = scenario('hocuspocus/control', {
  patch: {
    '@hocuspocus/server/dist/hocuspocus-server.esm.js': {
      'data loss", error);': 'data loss", error); this.storeDocumentHooks(document, hookPayload);',
    },
  },
});
