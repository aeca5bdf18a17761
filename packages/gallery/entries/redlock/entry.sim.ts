import { always, defineScenario, nodeProcess, type ProcessOptions, type Scenario } from 'barksim';
import { redisServer } from 'barksim/servers';

const scenario = (name: string, options?: ProcessOptions): Scenario =>
  defineScenario({
    name,
    nodes: { redis: redisServer(), worker: [2, nodeProcess(new URL('worker.mjs', import.meta.url), options)] },
    faults: ['partition'],
    checks: [
      always(
        'one worker has the lock',
        ({ worker }) =>
          worker.some(({ state }) => !state.exposed['hasLock']) || 'both workers have it, and neither was told to stop',
      ),
    ],
  });

export const published = scenario('redlock');

export const control = scenario('redlock/control', {
  patch: {
    '@sesamecare-oss/redlock/build/index.js': {
      'function queue() {': `let expiry; function queue() {
        clearTimeout(expiry);
        const left = context.lock.expiration - Date.now();
        if (left > 0) expiry = setTimeout(() => controller.abort(), left);
        else controller.abort();`,
    },
  },
});
