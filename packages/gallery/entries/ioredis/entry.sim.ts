// Counts visits with INCR. The workload never retries, so any duplicate comes from ioredis.
import assert from 'node:assert/strict';
import { defineScenario, type Scenario } from 'barksim';
import { redisServer } from 'barksim/servers';
import { Redis } from 'ioredis';

let redis: Redis;
let visits = 0;

const scenario = (name: string, options?: { autoResendUnfulfilledCommands: boolean }): Scenario =>
  defineScenario({
    name,
    nodes: { redis: redisServer() },
    faults: ['connection-reset'],
    test: { clients: 1, steps: 6 },
    setup() {
      redis = new Redis({ host: 'redis', commandTimeout: 1000, ...options });
      redis.on('error', () => {});
    },
    workload: {
      async visit({ attempt }) {
        visits += 1;
        const count = await attempt(() => redis.incr('visits'));
        assert.ok(count <= visits, `the counter is ${count} after visit ${visits}`);
      },
    },
  });

export const published = scenario('ioredis');

export const control = scenario('ioredis/control', { autoResendUnfulfilledCommands: false });
