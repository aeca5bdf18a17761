/** Tests how a profile is derived from the events in a profiling run. */
import fs from 'node:fs';
import { noteInput } from '@barksim/processes';
import { HOUR, kindOfLine, SECOND } from '@barksim/sim-core';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { temporaryFolder } from '../../../../testing/test-kit.ts';
import { isUsualLine, LineKinds } from '../../src/profile/line-kinds.ts';
import { LongTimerWatch } from '../../src/profile/long-timers.ts';
import { expectPorts, finishIfPortsHold } from '../../src/profile/ports.ts';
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
  const programs = { shop: { ready: { port: 80 } }, db: { expectedPorts: [5432] }, sentinel: { expectedPorts: [] } };
  const setup: any = { cluster: { ...CLUSTER, programs }, localhost: {} };

  it('are only known in advance if every program names them', () => {
    expect(expectPorts(setup.cluster)).toEqual({ db: [5432], sentinel: [] });
    expect(expectPorts({ ...setup.cluster, programs: { ...programs, shop: {} } })).toBeUndefined();
  });

  it.each([
    ['hold if no port opens later', true, [[], []], true],
    ['hold if only one member opens a port later', true, [['7001'], []], true],
    ['hold if an ephemeral port opens later', true, [['60000'], ['60000']], true],
    ['are wrong if all members open a port later', true, [['7001'], ['7001']], false],
    ['are wrong if the test never starts', false, [[], []], false],
  ])('%s', (_what, starts, [first, second], holds) => {
    const run: any = {
      view: { nodeCount: 1, stateOf: () => ({ exposed: starts ? { progress: {} } : {} }) },
      processes: { db1: { ports: ['5432'] }, db2: { ports: ['5432'] } },
      runUntil() {},
      finish() {
        run.processes = { db1: { ports: ['5432', ...first!] }, db2: { ports: ['5432', ...second!] } };
        return {};
      },
    };
    expect(finishIfPortsHold(run, setup) !== undefined).toBe(holds);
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
    return findCached('profile', { scenario, plan: {}, cluster: CLUSTER } as never, learn, () => hasWorked);
  }
  expect([find(/a/, false), find(/a/), find(/a/), find(/b/), find(new Set('a')), find(new Set('b'))]).toEqual([
    1, 2, 2, 3, 4, 5,
  ]);
  fs.writeFileSync(`${folder}/input`, 'new');
  expect([find(/a/), find(/a/), find(undefined), find(undefined)]).toEqual([6, 6, 7, 8]);
});
