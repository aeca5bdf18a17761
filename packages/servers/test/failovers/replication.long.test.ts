/** Tests replicated servers with explicit faults. `failovers.long.test.ts` covers the default faults. */
import { createRequire } from 'node:module';
import { describe, expect, it } from 'vitest';
import { defineScenario, type ScenarioOptions } from '@barksim/authoring';
import { SECOND } from '@barksim/sim-core';
import { redisSentinel, redisServer } from '../../src/index.ts';
import { needPostgres, needRedis } from '../installed-servers.ts';
import { bank, client, run } from '../postgres/run-sql.ts';

const IOREDIS = JSON.stringify(createRequire(import.meta.url).resolve('ioredis'));

const runOf = (options: Omit<ScenarioOptions<any, any>, 'name'>) =>
  run(defineScenario({ name: 'test/replication', faults: [], ...options }), '1', { strict: true });

describe('a PostgreSQL standby', () => {
  const connect = `const [primary, standby] = [await connect({ host: 'db1' }), await connect({ host: 'db2' })];`;
  const appOf = (code: string) => client(connect + code, ['db1:5432', 'db2:5432']);

  it('replicates writes, rejects direct ones, and does not count as an open transaction', async (context) => {
    needPostgres(context);
    const app = appOf(`await ask(primary, 'delete from account where id = 1'); await sleep(1500);
      print(await ask(standby, 'select id from account'), await ask(standby, 'delete from account'));`);
    const { printed, report } = await runOf({ nodes: { db: [2, bank({ replication: true })], app }, duration: '3s' });
    expect(printed).toEqual(['2 25006']);
    expect(report).toMatchObject({ verdict: 'pass', simulatedMicros: 3 * SECOND });
  });

  it.for([
    ['primary', /^db1 returns \(id 1\)\. Another node has been promoted/],
    ['standby', /^db2 returns \(id 1\)(?!\. Another)/],
  ] as const)('fails `eventually` for a write to the former %s after a promotion', async ([session, seen], context) => {
    needPostgres(context);
    const db = bank({ replication: true, eventually: { 'no debt': 'select id from account where balance < 0' } });
    const app = appOf(`await ask(standby, 'select pg_promote()');
      await ask(${session}, 'update account set balance = -1 where id = 1');`);
    const { report } = await runOf({ nodes: { db: [2, db], app }, duration: '3s' });
    expect(report.violations[0]?.seen).toMatch(seen);
    expect(report.coverage['database/promotion']).toBe(1);
  });
});

describe('Sentinels', () => {
  it('promote a replica, which keeps its role through a crash', async (context) => {
    needRedis(context);
    const code = `import Redis from ${IOREDIS};
      const sentinels = [{ host: 'sentinel', port: 26379 }];
      const open = () => new Redis({ sentinels, name: 'mymaster', username: 'any', password: 'works' });
      const before = open();
      await before.set('count', 1);
      before.disconnect();
      await sleep(6000);
      print(await open().incr('count'));`;
    const { printed, report } = await runOf({
      nodes: {
        redis: [2, redisServer({ replication: true })],
        sentinel: redisSentinel('redis'),
        app: client(code, ['redis2:6379', 'sentinel:26379']),
      },
      faults: [
        { kind: 'crash', nodes: ['redis1'], at: 2 * SECOND },
        { kind: 'crash', nodes: ['redis2'], at: 5.5 * SECOND, until: 5.6 * SECOND },
      ],
    });
    expect(printed).toEqual(['2']);
    expect(report).toMatchObject({ verdict: 'pass', coverage: { 'database/promotion': 1 } });
  });

  it.for(['cache', 'redis'])('refuse a group that is missing or not replicated: %s', async (target, context) => {
    needRedis(context);
    const nodes = { redis: [2, redisServer()], sentinel: redisSentinel(target) };
    await expect(runOf({ nodes })).rejects.toThrow(`redisSentinel() cannot watch ${target}: expected a group such as`);
  });
});
