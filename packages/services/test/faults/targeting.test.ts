/** Tests the faults in focused runs and failover runs, at both ends of their random ranges. */
import {
  drawFocusedRun,
  drawKind,
  FOCUSES,
  listFailovers,
  planOutages,
  stallsMicrosFor,
  takeTurn,
  withGenerator,
  type Focus,
} from '@barksim/authoring/internal';
import { HOUR, MINUTE, SECOND } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { SERVICE_FAULTS } from '../../src/faults/kinds/all.ts';
import { databaseLoadOf } from '../../src/faults/kinds/databases.ts';
import { findMemberGroups } from '../../src/faults/targeting/fault-targets.ts';
import { HIGHEST, LOWEST } from '../support/extreme-random.ts';

const during = (from: number, until: number) => ({ at: Math.round(from * SECOND), until: Math.round(until * SECOND) });
const refusal = (nodes: number[], from: number, until: number) => ({
  kind: 'refused-connections',
  nodes,
  ...during(from, until),
});
const restartAt = (from: number) => ({ kind: 'kill', nodes: [0], ...during(from, from + 0.05) });
const timers = (due: number[], affordableMicros = HOUR) => ({
  dueMicros: due.map((each) => each * SECOND),
  affordableMicros,
  unreached: [],
});

const CALL = { kind: 'GET db/a', group: 'shop', medium: 'proxied', times: [-1, 5], timeouts: [] };

/** The shop is node 0. It calls a database on nodes 1 and 2, and a stub on node 3. */
const SHOP = {
  nodeCount: 4,
  servers: [0, 1, 2],
  groups: { shop: [0], test: [4] },
  nodeKinds: [[], ['database'], ['database'], []].map((features) => ({ features })),
  dateReaders: [0],
  clockLimits: {},
  testGroup: 'test',
  definitions: SERVICE_FAULTS.map(withGenerator),
  dependencies: [
    { nodes: [1, 2], callers: [0] },
    { nodes: [3], callers: [0] },
  ],
  profile: { calls: [CALL] },
  stops: ['kill'],
  endMicros: 60 * SECOND,
  draws: () => true,
};

describe('a focused run', () => {
  const draw = (focus: Focus, changes: object = {}, random = LOWEST, turn = 0) =>
    drawFocusedRun(random, { item: focus, turn }, { ...SHOP, ...changes } as never);

  it.each([
    [0, 'outage', 0],
    [1, 'dead-connection', 0],
    [9, 'outage', 1],
    [21, 'outage', 3],
    [25, 'dead-connection', 2],
  ])('at position %i is %s, on turn %i', (place, focus, turn) => {
    expect(takeTurn(FOCUSES, place)).toEqual({ item: focus, turn });
  });

  it.each<[Focus, object[], object[]]>([
    ['outage', [refusal([1], 3, 4)], [refusal([1, 2], 24, 27)]],
    ['long-outage', [refusal([1], 3, 42)], [refusal([1, 2], 12, 54)]],
    ['start-in-outage', [refusal([1], 3, 4), restartAt(3)], [refusal([1, 2], 24, 27), restartAt(24)]],
    [
      'closing-outage',
      [{ ...refusal([1, 2, 3], 3, 60), closes: true }],
      [{ ...refusal([1, 2, 3], 20, 60), closes: true }],
    ],
  ])('with %s stays within its bounds', (focus, lowest, highest) => {
    expect([draw(focus), draw(focus, {}, HIGHEST)]).toEqual([lowest, highest]);
  });

  it.each<[Focus, object]>([
    ['outage', { dependencies: [] }],
    ['outage', { draws: () => false }],
    ['closing-outage', { dependencies: [] }],
    ['lasting-outage', { longTimers: undefined }],
    ['dead-connection', { servers: [1] }],
    ['stalls', { dateReaders: [] }],
    ['clocks-back', { dateReaders: [] }],
    ['clocks-back', { clockLimits: { skewMicros: SECOND } }],
    ['busy-deploy', { deployed: [] }],
    ['slow-sinks', { profile: { calls: [{ ...CALL, medium: 'file' }] } }],
  ])('with %s has no fault for %o', (focus, changes) => {
    expect(draw(focus, changes, HIGHEST)).toEqual([]);
  });

  it('moves to the next dependency on its second turn, and may add IPv6 addresses', () => {
    expect(draw('outage', {}, HIGHEST, 1)).toMatchObject([{ kind: 'dual-stack' }, refusal([3], 24, 27)]);
  });

  it('does not restart callers if kills are disabled', () => {
    expect(draw('start-in-outage', { stops: [] })).toEqual([refusal([1], 3, 4)]);
  });

  it('cuts off all dependencies for minutes, but only one on the next turn', () => {
    const faults = [0, 1].flatMap((turn) => draw('lasting-outage', { longTimers: timers([]) }, LOWEST, turn));
    expect(faults).toEqual([refusal([1, 2, 3], 0, 122), refusal([1, 2], 0, 122)]);
  });

  it('kills one connection to each dependency', () => {
    expect(draw('dead-connection')).toMatchObject([{ nodes: [0], peers: [1, 2], ...during(3, 60) }, { peers: [3] }]);
  });

  it("slews a stalling node's clock if that is allowed", () => {
    const stalls = { kind: 'stalls', nodes: [0], stallMicros: 2 * SECOND, ...during(0, 60) };
    expect(draw('stalls', { clockLimits: { skewMicros: SECOND } })).toEqual([stalls]);
    expect(draw('stalls')).toMatchObject([stalls, { kind: 'clock-drift', driftPpm: -3_000, clock: 'wall' }]);
  });

  it.each([
    [undefined, -20 * SECOND],
    [timers([], 150 * SECOND), -2 * MINUTE],
    [timers([], 2 * HOUR), -HOUR],
  ])('sets clocks back as far as the run can wait: case %#', (longTimers, stepMicros) => {
    expect(draw('clocks-back', { longTimers })).toMatchObject([{ kind: 'clock-step', stepMicros }]);
  });

  it.each([
    [[], 900_000],
    [[200_000], 180_000],
  ])("delays a service's call with the timeouts %j by up to %i µs", (timeouts, durationMicros) => {
    const calls = [
      { ...CALL, timeouts },
      { ...CALL, group: 'test' },
    ];
    expect(draw('slow-calls', { profile: { calls } }, HIGHEST)).toEqual([
      {
        kind: 'call-fault',
        nodes: [0],
        call: CALL.kind,
        action: 'delay-reply',
        occurrence: 1,
        durationMicros,
        ...during(0, 60),
      },
    ]);
  });

  it('schedules an outage around each long timer, and merges adjacent outages', () => {
    expect(planOutages(timers([137, 600]))).toEqual([during(2, 257), during(585, 720)]);
    expect(planOutages(timers([], 10 * SECOND))).toEqual([during(2, 12)]);
  });

  it('stalls until all timers due in the first five minutes have fired', () => {
    expect([timers([]), timers([300, 301]), timers([], SECOND)].map(stallsMicrosFor)).toEqual([
      30 * SECOND,
      330 * SECOND,
      SECOND,
    ]);
  });
});

describe('a failover run', () => {
  const DATABASE = { nodes: [1, 2], members: [1, 2], replaceable: [1], clients: [0] };
  const sortsWith = (changes: object) => listFailovers({ ...SHOP, memberGroups: [DATABASE], ...changes } as never);
  const draw = (place: number, random = LOWEST, changes: object = {}) => {
    const { item, turn } = takeTurn(sortsWith(changes), place);
    return item(random, turn);
  };

  it("identifies a group's clients and replaceable members", () => {
    const cluster = {
      roster: { groups: { shop: [0], db: [1, 2], bank: [3] } },
      programs: { shop: {}, db: { listReplaceable: () => [1] } },
    };
    const paths = [
      ['shop', 'db'],
      ['db', 'db'],
      ['bank', 'shop'],
    ];
    expect(findMemberGroups([[1, 2]], { paths } as never, cluster as never)).toEqual([DATABASE]);
  });

  it.each([
    [0, [{ kind: 'lost-member', nodes: [1], at: 6 * SECOND }]],
    [1, [refusal([1], 6, 8)]],
    [3, [refusal([1], 6, 8), restartAt(6)]],
    [5, [refusal([2], 6, 8)]],
  ])('alternates between lost members and outages: position %i', (place, faults) => {
    expect(draw(place)).toEqual(faults);
  });

  it('may partition a member before it is lost, and restart the clients at the end', () => {
    expect(draw(0, HIGHEST)).toEqual([
      { kind: 'partition', groups: [[1], [2]], ...during(15, 30) },
      { kind: 'lost-member', nodes: [1], at: 30 * SECOND },
      restartAt(59.95),
    ]);
  });

  it('only uses the faults and targets that the scenario allows', () => {
    expect(sortsWith({ draws: () => false })).toEqual([]);
    expect(draw(1, HIGHEST, { servers: [2] })).toEqual([refusal([1], 30, 35)]);
  });
});

it.each([
  ['slow-commits', { nodes: [1], extraMicros: 20_000 }, 'each commit on 2 takes 2s longer'],
  ['terminated-sessions', { nodes: [1], at: SECOND }, '2 terminates all client sessions'],
  ['too-many-connections', { nodes: [1], ...during(1, 2) }, '2 refuses new sessions'],
  ['stalls', { nodes: [0], ppm: 20_000, stallMicros: 1_000 }, 'handlers on 0 stall for 2s'],
  ['slow-thread-pool', { delayMicros: 30_000, ...during(1, 60) }, 'on 0,1,2 takes 120ms longer'],
  ['dead-connection', { nodes: [0], peers: [1, 2, 3], occurrence: 1 }, 'from 2 to 0,1,3 will die'],
  ['no-keep-alive', during(0, 60), 'from 0,1,2,3 closes its connection, without'],
  ['slow-reader', { nodes: [0], delayMicros: 5_000 }, '3 reads its connections 150ms late'],
  ['stalled-threads', { ppm: 50_000, maxMicros: 5_000 }, 'on 0,1,2 stall for up to 1s'],
  ['batched-inputs', { maxMicros: 5_000, ...during(0, 60) }, 'to 0,1,2 wait for up to 100ms'],
])('the fault %s ranges from %j to "%s"', (kind, lowest, highest) => {
  const definition = SHOP.definitions.find((each) => each.kind === kind)!;
  const [low, high] = [LOWEST, HIGHEST].flatMap((random) =>
    drawKind(definition, { random, cluster: SHOP, ...during(1, 2) } as never),
  );
  expect(low).toMatchObject({ kind, ...lowest });
  expect(definition.inWords!(high as never, String)).toContain(highest);
});

it("a database's load is the sum of its active faults", () => {
  const loadOf = (...faults: object[]) => databaseLoadOf({ programFaults: () => faults } as never);
  const slow = { kind: 'slow-commits', extraMicros: 5 };
  expect(loadOf(slow, slow)).toEqual({ extraCommitMicros: 10, isFull: false });
  expect(loadOf(slow, { kind: 'too-many-connections' })).toEqual({ extraCommitMicros: 5, isFull: true });
});
