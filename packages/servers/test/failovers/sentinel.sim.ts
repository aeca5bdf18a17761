/** Redis with a replica and three Sentinels. The set must keep each member that Redis has acknowledged. */
import assert from 'node:assert/strict';
import { Redis } from 'ioredis';
import { defineScenario, type ScenarioOptions } from '@barksim/authoring';
import { redisSentinel, redisServer, type RedisOptions } from '@barksim/servers';
import { SECOND, type Fault } from '@barksim/sim-core';

const sentinels = ['sentinel1', 'sentinel2', 'sentinel3'].map((host) => ({ host, port: 26_379 }));
const connect = () => new Redis({ sentinels, name: 'mymaster', commandTimeout: 1_000 }).on('error', () => {});
const acknowledged: string[] = [];
let redis: Redis;

function scenarioOf(name: string, options: RedisOptions, faults?: ScenarioOptions<any, any>['faults']) {
  return defineScenario<any>({
    name,
    nodes: {
      redis: [2, redisServer({ replication: true, ...options })],
      sentinel: [3, redisSentinel('redis')],
    },
    ...(faults && { faults }),
    setup: () => (redis = connect()).ping(),
    workload: {
      async add({ id, attempt }) {
        await attempt(() => redis.sadd('set', id));
        acknowledged.push(id);
      },
    },
    async finalCheck() {
      const members = await redis.smembers('set');
      const lost = acknowledged.filter((id) => !members.includes(id));
      assert.ok(lost.length === 0, `${lost.length} acknowledged writes are lost, such as ${lost[0]}`);
    },
    recoversWithin: '15s',
  });
}

/** The client stays with the former primary. */
const CUT_OFF: readonly Fault[] = [
  {
    kind: 'partition',
    groups: [['redis1'], ['redis2', 'sentinel1', 'sentinel2', 'sentinel3']],
    at: 0,
    until: 20 * SECOND,
  },
];

export const sentinel = scenarioOf('sentinel', {});
export const cutOff = scenarioOf('cut-off', {}, CUT_OFF);
export const minReplicas = scenarioOf(
  'min-replicas',
  { settings: { 'min-replicas-to-write': 1, 'min-replicas-max-lag': 2 } },
  CUT_OFF,
);
