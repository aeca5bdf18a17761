/** Tests which real servers keep their acknowledged writes in a power loss. */
import { describe, expect, it, type TestContext } from 'vitest';
import {
  callFromEventLoop,
  MILLISECOND,
  SeededStreams,
  type Fault,
  type Plan,
  type Scenario,
  type Survivors,
} from '@barksim/sim-core';
import { sized, skipEvenInCi } from '../../../../../testing/test-kit.ts';
import { needEtcd, needMongo, needMysql, needNats, needPostgres, needRedis } from '../../installed-servers.ts';
import { run } from '../../postgres/run-sql.ts';
import { etcd, jetStream, lazyRedis, mongo, mysql, postgres, redis, syncedJetStream } from './stores.sim.ts';

/** Returns the plan to run, or undefined to skip the seed. */
type Choose = (plan: Plan, streams: SeededStreams) => Plan | undefined;

/** Returns the first violation or warning in 100 seeds. Stops once the fault `kind` has affected `runs` runs. */
async function search(scenario: Scenario, runs: number, choose: Choose, kind = 'crash'): Promise<string | undefined> {
  await callFromEventLoop(() => scenario.learning!.learn());
  let affectedRuns = 0;
  for (let seed = 1; seed <= 100 && affectedRuns < runs; seed += 1) {
    const streams = new SeededStreams(String(seed));
    const plan = choose(scenario.draw(streams), streams);
    if (plan === undefined) continue;
    const { verdict, violations, remarks, coverage } = (await run(scenario, String(seed), { plan })).report;
    if ((coverage[`effect/${kind}`] ?? 0) > 0) affectedRuns += 1;
    if (verdict !== 'pass' || remarks.length > 0)
      return `seed ${seed}: ${[...violations, ...remarks][0]?.seen ?? verdict}`;
  }
  expect(affectedRuns).toBeGreaterThan(0);
  return undefined;
}

const ifCrashing: Choose = (plan) => (plan.faults.some(({ kind }) => kind === 'crash') ? plan : undefined);

/** Slow syncs leave pending writes for a power loss to tear. Later outages occur during or soon after recovery. */
function onBadDisk(plan: Plan, streams: SeededStreams, survivors: readonly Survivors[]): Plan {
  const random = streams.stream('outages');
  // A fault before the end of `setup` would not start.
  const always = { nodes: [0], at: plan.faultsEndMicros! >> 2, until: plan.faultsEndMicros! };
  const faults: Fault[] = [{ kind: 'slow-disk', ...always, extraMicros: 300 * MILLISECOND }];
  const survives = random.pick(survivors);
  let at = random.int(always.at, always.until >> 1);
  for (const kind of [random.pick(['crash', 'kill'] as const), 'crash', 'crash'] as const) {
    faults.push({ kind, nodes: [0], at, until: at + 1, ...(kind === 'crash' && { survives }) });
    at += random.int(2, random.pick([20 * MILLISECOND, always.until >> 3]));
  }
  return { ...plan, faults };
}

function needSyncInterval(context: TestContext): void {
  if (/ 2\.\d\./.test(needNats(context).name))
    skipEvenInCi(context, 'NATS 2.10 or later, which Debian 12 lacks', 'set BARKSIM_NATS');
}

const LONG = { timeout: 1_800_000 };

describe.each([
  ['PostgreSQL', postgres, needPostgres],
  ['MySQL', mysql, needMysql],
  ['MongoDB', mongo, needMongo],
  ['etcd', etcd, needEtcd],
  ['Redis', redis, needRedis],
  ['JetStream with sync_interval: always', syncedJetStream, needSyncInterval],
])('%s', (_name, scenario, need) => {
  it('loses no acknowledged writes with the default faults', LONG, async (context) => {
    need(context);
    expect(await search(scenario, sized(2, 100), ifCrashing)).toBeUndefined();
  });

  it('recovers from torn and reordered writes', LONG, async (context) => {
    need(context);
    // After a gap in its log, Redis refuses to start until an operator runs redis-check-aof.
    const survivors: Survivors[] = scenario === redis ? ['prefix'] : ['prefix', 'subset'];
    const choose: Choose = (plan, streams) => onBadDisk(plan, streams, survivors);
    expect(await search(scenario, sized(2, 6), choose, 'slow-disk')).toBeUndefined();
  });
});

describe.each([
  ['Redis with everysec', lazyRedis, needRedis],
  ['JetStream with its default settings', jetStream, needNats],
])('%s', (_name, scenario, need) => {
  it('loses acknowledged writes with the default faults', LONG, async (context) => {
    need(context);
    expect(await search(scenario, 100, ifCrashing)).toContain('acknowledged writes are lost');
  });
});
