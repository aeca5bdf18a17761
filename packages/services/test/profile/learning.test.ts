/** Tests how a profile is derived from the events in a profiling run. */
import fs from 'node:fs';
import { noteInput } from '@barksim/processes';
import { HOUR, kindOfLine, MILLISECOND, SECOND } from '@barksim/sim-core';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { temporaryFolder } from '../../../../testing/test-kit.ts';
import { isUsualLine, LineKinds } from '../../src/profile/line-kinds.ts';
import { LongTimerWatch } from '../../src/profile/long-timers.ts';
import { PortWatch } from '../../src/profile/ports.ts';
import { findCached } from '../../src/profile/profile-cache.ts';
import { findReplicated } from '../../src/profile/traffic.ts';
import { UsualBehavior } from '../../src/profile/usual-behavior.ts';

const CLUSTER: any = {
  roster: { names: ['shop', 'db1', 'db2', 'sentinel'], groups: { shop: [0], db: [1, 2], sentinel: [3] } },
  programs: { shop: {}, db: {}, sentinel: {} },
  nodeKinds: [{}, { isBlackBox: true }, { isBlackBox: true }, {}],
  serverGroups: ['shop', 'db', 'sentinel'],
  readyMadeGroups: ['db', 'sentinel'],
};

it.each([
  [10, 0, true],
  [11, 0, false],
  [1, 1, false],
])('a line that two members print %i and %i times is rare: %s', (first, second, isRare) => {
  const lines = new LineKinds(CLUSTER);
  for (const count of [first, second]) {
    const { watchLine } = lines.watchNode('db');
    for (let term = 0; term < count; term += 1) watchLine!(`leads term ${term}`);
  }
  const kind = kindOfLine('leads term 1');
  expect(lines.rare).toEqual(isRare ? [kind] : []);
  expect(isUsualLine(lines.toPlan() as never, kind)).toBe(!isRare);
});

it.each([
  [[['shop', 'db']], []],
  [[['sentinel', 'sentinel']], []],
  [
    [
      ['shop', 'db'],
      ['db', 'db'],
    ],
    [[1, 2]],
  ],
  [
    [
      ['db', 'db'],
      ['sentinel', 'db'],
    ],
    [[1, 2, 3]],
  ],
])('the paths %j make the nodes %j a replicated server', (paths, nodes) => {
  expect(findReplicated({ paths } as never, CLUSTER)).toEqual(nodes);
});

describe('the usual behavior', () => {
  const end: any = { tested: { nodes: { db: { db1: {} } } }, processes: { db1: { ports: ['80'] } } };

  it('includes routes that keep working on every node in a group that is still listening', () => {
    const behavior = new UsualBehavior();
    const nodes = [behavior.watchNode('db'), behavior.watchNode('db')];
    for (const { watchAnswer } of nodes) {
      for (const isError of [true, false]) watchAnswer!('GET /warming', isError);
      for (const isError of [false, true, false]) watchAnswer!('GET /flaky', isError);
    }
    nodes[0]!.watchAnswer!('GET /leader', false);
    expect(behavior.toPlan(end)).toEqual({ usualRoutes: { db: ['GET /warming'] } });
    expect(behavior.toPlan({ ...end, processes: {} })).toEqual({});
  });
});

it.each([
  [0, false, { affordableMicros: 2 * HOUR, dueMicros: [4 * SECOND, HOUR - SECOND], unreached: [] }],
  [100, false, { affordableMicros: 2_000 * SECOND, dueMicros: [4 * SECOND], unreached: ['hourly'] }],
  [100, true, { affordableMicros: 1_000 * SECOND, dueMicros: [4 * SECOND], unreached: ['hourly'] }],
])(
  'a run with %i events in 20 idle seconds (busy servers: %s) waits for the timers that it can afford',
  (events, isBusy, expected) => {
    const watch = new LongTimerWatch();
    const timers = {
      hourly: { delayMicros: HOUR },
      poll: { delayMicros: 5 * SECOND },
      short: { delayMicros: 4 * SECOND },
      cleared: { delayMicros: HOUR, run: null },
      signal: { delayMicros: HOUR, isOfSignal: true },
    };
    for (const seconds of [1, 6])
      for (const [site, timer] of Object.entries(timers)) watch.add(site, timer as never, seconds * SECOND);
    const run: any = { nowMicros: 9 * SECOND, events: 50, extraWork: 7 };
    run.runUntil = (nowMicros: number) => Object.assign(run, { nowMicros, events: 50 + events, extraWork: 7 + events });
    expect(watch.conclude(run, 2 * SECOND, isBusy)).toEqual(expected);
  },
);

describe('the ports that a test waits for', () => {
  function watchShop(opensMicros: number, localhost = {}) {
    const run = {
      nowMicros: 0,
      runUntil(micros: number, isDone = () => false) {
        while (run.nowMicros < micros && !isDone()) run.nowMicros += 5 * MILLISECOND;
      },
      get processes() {
        const shop = { ports: run.nowMicros >= opensMicros ? ['80', '60000'] : [] };
        return { shop, db1: { ports: ['5432', '7001'] }, db2: { ports: ['5432', '7002'] } };
      },
    };
    return { run, ports: new PortWatch(run as never, { cluster: CLUSTER, localhost }) };
  }

  it('are the fixed ports shared by a whole group, plus the `localhost` ports', () => {
    expect(watchShop(0, { 7002: 'db2', 9: 'db1' }).ports.current).toEqual({ shop: [80], db: [5432], db2: [7002] });
  });

  it.each([
    [0, true, 0.1],
    [0.125, true, 0.36],
    [1, true, 2.1],
    [6, false, 10],
  ])('settle when a service listens after %s s: %s, at %s s', (opens, isSettled, seconds) => {
    const { run, ports } = watchShop(opens * SECOND);
    expect([ports.waitUntilSettled(), run.nowMicros / SECOND]).toEqual([isSettled, seconds]);
  });

  it('count as changed if another port opens within ten seconds', () => {
    expect([10, 11].map((seconds) => watchShop(seconds * SECOND).ports.stayAsTheyAre())).toEqual([false, true]);
  });
});

it('the cache keeps a successful result until an option or input changes', () => {
  const folder = temporaryFolder('cache-');
  vi.stubEnv('BARKSIM_CACHE', folder);
  vi.stubGlobal('BARKSIM_BUILD', 'test');
  onTestFinished(() => void vi.unstubAllGlobals());
  let count = 0;
  function find(options: unknown, hasWorked = true): number {
    const scenario = { build: () => ({ nodes: [{ program: { describeForCache: () => options } }] }) };
    const learn = (): number => {
      noteInput('bytes', `${folder}/input`);
      return (count += 1);
    };
    return findCached('profile', { scenario, cluster: CLUSTER } as never, learn, () => hasWorked);
  }
  expect([find(/a/, false), find(/a/), find(/a/), find(/b/), find(new Set('a')), find(new Set('b'))]).toEqual([
    1, 2, 2, 3, 4, 5,
  ]);
  fs.writeFileSync(`${folder}/input`, 'new');
  expect([find(/a/), find(/a/), find(undefined), find(undefined)]).toEqual([6, 6, 7, 8]);
});
