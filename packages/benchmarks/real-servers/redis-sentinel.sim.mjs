import { defineScenario } from 'barksim';
import { redisSentinel, redisServer } from 'barksim/servers';
import { Redis } from 'ioredis';

const sentinels = ['sentinel1', 'sentinel2', 'sentinel3'].map((host) => ({ host, port: 26379 }));
let redis;

export default defineScenario({
  name: 'redis-sentinel',
  nodes: { redis: [2, redisServer({ replication: true })], sentinel: [3, redisSentinel('redis')] },
  faults: { kinds: ['crash', 'partition', 'pause'], on: ['redis'], timeouts: ['1s'] },
  test: { steps: 12 },
  setup: () => (redis = new Redis({ sentinels, name: 'mymaster', commandTimeout: 1000 }).on('error', () => {})).ping(),
  workload: {
    add: ({ id, attempt }) => attempt(() => redis.sadd('items', id)),
    list: ({ attempt }) => attempt(() => redis.smembers('items')),
  },
});
