import { defineScenario, nodeProcess, type ProcessOptions, type Scenario } from 'barksim';
import { redisServer } from 'barksim/servers';

const scenario = (name: string, options?: ProcessOptions): Scenario =>
  defineScenario({
    name,
    nodes: {
      app: nodeProcess(new URL('app.mjs', import.meta.url), { waitFor: ['redis:6379'], ...options }),
      redis: redisServer(),
    },
    faults: ['connection-reset'],
  });

export const published = scenario('ioredis');

export const control = scenario('ioredis/control', { env: { RESEND: 'no' } });
