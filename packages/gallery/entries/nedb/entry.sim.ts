import { defineScenario, nodeProcess, type ProcessOptions, type Scenario } from 'barksim';

const scenario = (name: string, options?: ProcessOptions): Scenario =>
  defineScenario({
    name,
    nodes: { app: nodeProcess(new URL('app.mjs', import.meta.url), options) },
    faults: ['disk-full'],
  });

export const published = scenario('nedb');

export const control = scenario('nedb/control', {
  patch: {
    '@seald-io/nedb/lib/storage.js': {
      'fsPromises.appendFile\n': `async (file, ...rest) => {
        const { size } = await fsPromises.stat(file);
        await fsPromises.appendFile(file, ...rest).catch(async (error) => {
          await fsPromises.truncate(file, size);
          throw error;
        });
      };`,
    },
  },
});
