import { defineScenario, nodeProcess, type ProcessOptions, type Scenario } from 'barksim';
import { redisServer } from 'barksim/servers';

const scenario = (name: string, options?: ProcessOptions): Scenario =>
  defineScenario({
    name,
    nodes: { redis: redisServer(), worker: nodeProcess(new URL('worker.mjs', import.meta.url), options) },
    faults: ['connection-reset'],
  });

export const published = scenario('bee-queue');

export const control = scenario('bee-queue/control', {
  patch: { 'bee-queue/lib/queue.js': { '.then(jobTick)': '.catch(this._emitErrorAfterTick).then(jobTick)' } },
});
