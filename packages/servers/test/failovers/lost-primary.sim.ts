/** Services whose PostgreSQL loses its primary. */
import assert from 'node:assert/strict';
import { defineScenario, type ScenarioOptions } from '@barksim/authoring';
import { postgresServer } from '@barksim/servers';
import { nodeProcess } from '@barksim/services';

const add = (id: string) => fetch(`http://app/${id}`, { method: 'POST' });
const finalCheck = async () => assert.equal((await add('id0')).status, 200);

function scenarioOf(name: string, env: Record<string, string>, options: Partial<ScenarioOptions<any, any>>) {
  const eventually = { 'has items': 'select 1 where not exists (select from item)' };
  return defineScenario<any>({
    name,
    nodes: {
      db: [2, postgresServer({ sql: 'test/failovers/items.sql', replication: true, eventually })],
      app: nodeProcess('test/failovers/items-service.mjs', { env: { PATIENCE: '1', ...env } }),
    },
    test: { steps: 6 },
    workload: { add: ({ id }) => add(id) },
    ...options,
  });
}

export const failingOver = scenarioOf('failing-over', { HOSTS: 'db1,db2' }, { finalCheck });
export const oneAddress = scenarioOf('one-address', { HOSTS: 'db1' }, { test: { steps: 20 } });
export const stubborn = scenarioOf('stubborn', { HOSTS: 'db1,db2', PATIENCE: '18' }, { finalCheck });
export const stubbornByDesign = scenarioOf(
  'stubborn-by-design',
  { HOSTS: 'db1,db2', PATIENCE: '18' },
  { finalCheck, recoversWithin: '5m' },
);
