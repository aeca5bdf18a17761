import { defineScenario } from 'barksim';
import { redisServer } from 'barksim/servers';
import { Redis } from 'ioredis';

let redis;

export default defineScenario({
  name: 'redis',
  nodes: { redis: redisServer() },
  faults: ['crash', 'partition', 'pause'],
  test: { steps: 12, pause: '1s' },
  setup: () => (redis = new Redis({ host: 'redis', commandTimeout: 1000 }).on('error', () => {})).ping(),
  workload: {
    add: ({ id, attempt }) => attempt(() => redis.sadd('items', id, `${id}-copy`)),
    take: ({ attempt }) => attempt(() => redis.spop('items')),
  },
  finalCheck: () => Promise.all([redis.smembers('items'), redis.info()]),
});
