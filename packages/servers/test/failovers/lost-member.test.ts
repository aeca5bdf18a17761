/** Tests the `lost-member` fault: which members it picks, who takes over, and how services are checked afterward. */
import { beforeEach, describe, expect, it } from 'vitest';
import { defineScenario } from '@barksim/authoring';
import type { ReplicatedProgram } from '@barksim/services/internal';
import { callFromEventLoop, runSeed, SECOND, type Scenario } from '@barksim/sim-core';
import { SLOW } from '../../../../testing/test-kit.ts';
import { etcdServer, natsServer, postgresServer, redisSentinel, redisServer } from '../../src/index.ts';
import { needPostgres } from '../installed-servers.ts';
import { bank, client, run } from '../postgres/run-sql.ts';
import { failingOver, oneAddress, stubborn, stubbornByDesign } from './lost-primary.sim.ts';

const replicas = (settings = {}) => redisServer({ replication: true, settings });

it.each<[string, Record<string, [count: number, program: object]>, string]>([
  ['a PostgreSQL primary, but not a standby', { db: [3, postgresServer({ replication: true })] }, 'db1'],
  ['nothing if the servers are independent', { db: [2, postgresServer()] }, ''],
  ['any member of a three-node cluster', { etcd: [3, etcdServer()] }, 'etcd1 etcd2 etcd3'],
  ['nothing in a two-node cluster', { nats: [2, natsServer()] }, ''],
  ['no Redis without Sentinels', { redis: [2, replicas()] }, ''],
  ['a watched Redis, but not its only Sentinel', { redis: [2, replicas()], s: [1, redisSentinel('redis')] }, 'redis1'],
  [
    'a Sentinel, but not a primary whose successor would refuse writes',
    { redis: [2, replicas({ 'min-replicas-to-write': 1 })], s: [3, redisSentinel('redis')] },
    's1 s2 s3',
  ],
])('a run may lose %s', (_claim, nodes, expected) => {
  const entries = Object.entries(nodes);
  const namesIn = (group: string) => Array.from({ length: nodes[group]![0] }, (_, index) => group + (index + 1));
  const names = entries.flatMap(([group]) => namesIn(group));
  const groups = Object.fromEntries(entries.map(([group]) => [group, namesIn(group).map((n) => names.indexOf(n))]));
  const programs = Object.fromEntries(entries.map(([group, [, program]]) => [group, program as never]));
  const replaceable = entries.flatMap(
    ([group, [, program]]) =>
      (program as Partial<ReplicatedProgram>).listReplaceable?.(group, { roster: { names, groups }, programs }) ?? [],
  );
  expect(replaceable.map((node) => names[node]).join(' ')).toBe(expected);
});

describe('when PostgreSQL loses its primary', SLOW, () => {
  beforeEach((context) => void needPostgres(context));

  /** The first seed with this fault. */
  const lose = (scenario: Scenario) => callFromEventLoop(() => runSeed(scenario, '3'));

  it('the standby with the longest log takes over, and the other one follows it', async () => {
    const app = client(
      `await sleep(1500);
      await ask(await connect({ host: 'db1' }), 'delete from account where id = 1');
      await sleep(12000);
      await ask(await connect({ host: 'db3' }), 'update account set id = 7');
      await sleep(3000);
      print(await ask(await connect({ host: 'db2' }), 'select id from account'));`,
      ['db1:5432', 'db2:5432', 'db3:5432'],
    );
    const scenario = defineScenario({
      name: 'test/lost-primary',
      nodes: { db: [3, bank({ replication: true })], app },
      faults: [
        { kind: 'partition', groups: [['db1'], ['db2']], at: SECOND },
        { kind: 'lost-member', nodes: ['db1'], at: 4 * SECOND },
      ],
      duration: '20s',
    });
    const { printed, report } = await run(scenario, '1');
    expect(printed).toEqual(['7']);
    expect(report.coverage['database/promotion']).toBe(1);
  });

  it('a service that switches to the standby passes, and `eventually` skips the lost node', async () => {
    const coverage = { 'effect/lost-member': 1, 'database/promotion': 1 };
    expect(await lose(failingOver)).toMatchObject({ verdict: 'pass', remarks: [], coverage });
  });

  it('a route that needs the lost member is a violation', async () => {
    expect((await lose(oneAddress)).violations).toMatchObject([
      { title: 'process/recovers: app keeps failing POST /* after a member is lost' },
    ]);
  });

  it('the final check does not wait for a service that keeps trying the lost member', async () => {
    const [violation] = (await lose(stubborn)).violations;
    expect(violation).toMatchObject({ property: 'finalCheck' });
    expect(violation!.seen).toMatch(
      /db1 went down permanently, but app has not tried any other cluster member.*except: \['lost-member'\]/s,
    );
  });

  it('`recoversWithin` gives that service time to recover', async () => {
    expect((await lose(stubbornByDesign)).verdict).toBe('pass');
  });
});
