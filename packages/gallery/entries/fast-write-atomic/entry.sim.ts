import { defineScenario, nodeProcess, type ProcessOptions, type Scenario } from 'barksim';

const scenario = (name: string, options?: ProcessOptions): Scenario =>
  defineScenario({
    name,
    nodes: { app: nodeProcess(new URL('app.mjs', import.meta.url), options) },
    // Every run uses the same small disk. The seed determines the order of the system calls.
    faults: [{ kind: 'disk-full', nodes: ['app'], capacityBytes: 26_000, at: 0 }],
  });

export const published = scenario('fast-write-atomic');

export const control = scenario('fast-write-atomic/control', {
  patch: { 'fast-write-atomic/index.js': { 'fs.write(fd, content,': 'fs.write(fd, Buffer.from(content),' } },
});
