import { describe, expect, it } from 'vitest';
import { FAULT_DEFINITIONS, findFaultDefinition, type NodeId } from '../../src/index.ts';
import type { World } from '../../src/internal.ts';
import { demonstrate, link, worldWith, type Demonstration } from '../support/demonstrate.ts';
import { hostOf, note, received, worldOf } from '../support/inbox-worlds.ts';

/** Duration of each measurement. */
const MEASURING = 5_000;

/** Sends one message. Returns the delay of each copy that arrives. */
function delays(world: World, from: NodeId, to: NodeId): number[] {
  const sentAt = world.nowMicros;
  const text = `sent at ${sentAt}`;
  hostOf(world, from).send(to, note(text));
  world.runUntil(sentAt + MEASURING);
  return received(world, to).flatMap(({ atMicros, message }) => (message.text === text ? [atMicros - sentAt] : []));
}

/** Returns how far the first node's clocks advance in 1,000 microseconds, and the difference between them. */
function clocks(world: World): number[] {
  const { clock } = hostOf(world, 0);
  const monotonic = clock.monotonic();
  const wall = clock.wall();
  world.runUntil(world.nowMicros + 1_000);
  return [clock.monotonic() - monotonic, clock.wall() - wall, clock.wall() - clock.monotonic()];
}

/** Whether the difference between the first node's clocks varies while both run. */
function wanders(world: World): unknown {
  const { clock } = hostOf(world, 0);
  const apart = new Set<number>();
  for (let i = 0; i < 30; i += 1) {
    world.runUntil(world.nowMicros + 100);
    apart.add(clock.wall() - clock.monotonic());
  }
  return apart.size > 1;
}

const twoLinks = (world: World): unknown => [delays(world, 0, 1).length, delays(world, 1, 0).length];
/** Sends from the first node to the second, both directly and via the third. */
const threeWays = (world: World): unknown => [
  delays(world, 0, 1).length,
  delays(world, 0, 2).length,
  delays(world, 2, 1).length,
];
const towardsSecond = (world: World): unknown => delays(world, 0, 1);

/** Kinds that have their own tests. */
const SHOWN_ELSEWHERE: readonly string[] = [
  // call-faults.test.ts and crash-points.test.ts
  'call-fault',
  // In `processes`: network.test.ts
  'connection-reset',
  'dns-failure',
  // In `services`: outages.long.test.ts
  'refused-connections',
  // In `processes`: deploy.test.ts
  'deploy',
  // In `services`: idle-connections.long.test.ts
  'idle-drop',
  // In `services`: dates.long.test.ts
  'start-date',
  // In `authoring`: default-faults.test.ts
  'clock-reset',
  'lost-member',
];

/** Healthy links have a delay of 100 microseconds, and healthy disks sync in 1,000. */
const demonstrations: Record<string, Demonstration> = {
  partition: { fault: { groups: [[0], [1, 2]] }, measure: twoLinks, healthy: [1, 1], faulty: [0, 0] },
  'one-way-partition': { fault: { from: [0], to: [1] }, measure: twoLinks, healthy: [1, 1], faulty: [0, 1] },
  isolation: { fault: { nodes: [1] }, measure: twoLinks, healthy: [1, 1], faulty: [0, 0] },
  'partial-partition': { fault: { pairs: [[0, 1]] }, measure: threeWays, healthy: [1, 1, 1], faulty: [0, 1, 1] },
  crash: { fault: { nodes: [1] }, measure: towardsSecond, healthy: [100], faulty: [] },
  kill: { fault: { nodes: [1] }, measure: towardsSecond, healthy: [100], faulty: [] },
  'gray-failure': { fault: { nodes: [1] }, measure: towardsSecond, healthy: [100], faulty: [] },
  'slow-node': { fault: { nodes: [1], handlerMicros: 700 }, measure: towardsSecond, healthy: [100], faulty: [800] },
  pause: { fault: { nodes: [1] }, measure: towardsSecond, healthy: [100], faulty: [] },
  loss: { fault: { ppm: 1_000_000 }, measure: towardsSecond, healthy: [100], faulty: [] },
  duplication: {
    fault: { ppm: 1_000_000, spreadMicros: 0 },
    measure: towardsSecond,
    healthy: [100],
    faulty: [100, 100],
  },
  reorder: {
    fault: { ppm: 1_000_000, windowMicros: 3_000 },
    measure: (world) => delays(world, 0, 1).map((delay) => delay > 100 && delay <= 3_100),
    healthy: [false],
    faulty: [true],
  },
  'slow-link': { fault: { extraMicros: 700 }, measure: towardsSecond, healthy: [100], faulty: [800] },
  corruption: { fault: { ppm: 1_000_000 }, measure: towardsSecond, healthy: [100], faulty: [] },
  // 20 bytes per millisecond. The message has about 30 bytes.
  bandwidth: {
    fault: { bytesPerSecond: 20_000 },
    measure: (w) => delays(w, 0, 1).map((d) => d > 1_000),
    healthy: [false],
    faulty: [true],
  },
  'late-delivery': { fault: { nodes: [1], ppm: 1_000_000 }, measure: towardsSecond, healthy: [100], faulty: [] },
  'clock-drift': {
    fault: { nodes: [0], driftPpm: 100_000 },
    measure: (w) => clocks(w).slice(0, 2),
    healthy: [1_000, 1_000],
    faulty: [1_100, 1_100],
  },
  'clock-jitter': {
    fault: { nodes: [0], amplitudeMicros: 50, intervalMicros: 500 },
    measure: wanders,
    healthy: false,
    faulty: true,
  },
  'clock-step': {
    fault: { nodes: [0], stepMicros: -70 },
    measure: clocks,
    healthy: [1_000, 1_000, 0],
    faulty: [1_000, 1_000, -70],
  },
};

demonstrate(demonstrations);

describe('overlapping faults of the same kind', () => {
  const both = (kind: string, fault: object): World => {
    const world = worldWith([
      { kind, at: 10_000, until: 60_000, ...fault },
      { kind, at: 20_000, until: 50_000, ...fault },
    ]);
    world.runUntil(20_000);
    return world;
  };

  it('have cumulative delays and drifts', () => {
    expect(towardsSecond(both('slow-link', { extraMicros: 700 }))).toEqual([1_500]);
    expect(clocks(both('clock-drift', { nodes: [0], driftPpm: 100_000 })).slice(0, 2)).toEqual([1_200, 1_200]);
    expect(clocks(both('clock-step', { nodes: [0], stepMicros: -70 }))[2]).toBe(-140);
  });

  it('apply their probabilities independently', () => {
    const link = both('loss', { ppm: 500_000 }).network.link(0, 1);
    expect([
      link.lossPpm,
      both('duplication', { ppm: 200_000, spreadMicros: 9 }).network.link(0, 1).duplicatePpm,
    ]).toEqual([750_000, 360_000]);
  });
});

const onLinks = Object.entries(demonstrations).filter(([kind]) =>
  ['links', 'partitions'].includes(findFaultDefinition(kind)?.family ?? ''),
);

describe.each(onLinks)('the effect of %s', (kind, { fault, measure }) => {
  it('is counted only if it changes the outcome of a message', () => {
    const world = worldWith([{ kind, at: 20_000, until: 60_000, ...fault }]);
    measure(world);
    world.runUntil(59_999);
    expect(world.results.tally.coverage.get(`fault/${kind}`)).toBe(1);
    expect(world.results.tally.coverage.has(`effect/${kind}`)).toBe(false);
    const troubled = worldWith([{ kind, at: 20_000, until: 60_000, ...fault }]);
    troubled.runUntil(20_000);
    measure(troubled);
    expect(troubled.results.tally.coverage.get(`effect/${kind}`)).toBeGreaterThan(0);
    const effects = [...troubled.results.tally.coverage.keys()].filter((name) => name.startsWith('effect/'));
    expect(effects).toEqual([`effect/${kind}`]);
  });
});

describe("a link's baseline impairments", () => {
  it('are not counted as fault effects', () => {
    const world = worldOf({
      link: {
        ...link,
        lossPpm: 300_000,
        duplicatePpm: 300_000,
        burstLoss: { enterPpm: 300_000, leavePpm: 300_000, badLossPpm: 500_000, goodLossPpm: 0 },
      },
      faults: [
        { kind: 'loss', at: 0, ppm: 0 },
        { kind: 'duplication', at: 0, ppm: 0, spreadMicros: 0 },
        { kind: 'slow-link', at: 0, extraMicros: 0 },
      ],
    });
    world.runUntil(0);
    for (let i = 0; i < 200; i += 1) hostOf(world, 0).send(1, note(String(i)));
    world.runUntil(1_000_000);
    expect(world.network.counts.lost).toBeGreaterThan(30);
    expect([...world.results.tally.coverage.keys()].filter((name) => name.startsWith('effect/'))).toEqual([]);
  });
});

describe('link faults', () => {
  it('only affect the selected links', () => {
    const world = worldWith([{ kind: 'slow-link', at: 0, extraMicros: 700, from: [0, 1], to: [1] }]);
    world.runUntil(0);
    expect([delays(world, 0, 1), delays(world, 1, 0), delays(world, 0, 2), delays(world, 2, 1)]).toEqual([
      [800],
      [100],
      [100],
      [100],
    ]);
  });

  it('treat an empty list in a one-way partition as all other nodes', () => {
    const cutFrom = worldWith([{ kind: 'one-way-partition', at: 0, from: [0], to: [] }]);
    cutFrom.runUntil(0);
    expect([delays(cutFrom, 0, 1), delays(cutFrom, 0, 2), delays(cutFrom, 1, 0), delays(cutFrom, 1, 2)]).toEqual([
      [],
      [],
      [100],
      [100],
    ]);
    const cutTo = worldWith([{ kind: 'one-way-partition', at: 0, from: [], to: [0] }]);
    cutTo.runUntil(0);
    expect([delays(cutTo, 1, 0), delays(cutTo, 2, 0), delays(cutTo, 0, 1), delays(cutTo, 1, 2)]).toEqual([
      [],
      [],
      [100],
      [100],
    ]);
  });

  it("never cut a node off from itself, or cut off a node outside the partition's groups", () => {
    const world = worldWith([{ kind: 'partition', at: 0, groups: [[0], [1]] }]);
    world.runUntil(0);
    expect([delays(world, 0, 2), delays(world, 2, 1), delays(world, 0, 1), delays(world, 0, 0)]).toEqual([
      [100],
      [100],
      [],
      [0],
    ]);
  });

  it("add to the link's baseline impairments", () => {
    const world = worldOf({
      link: { ...link, lossPpm: 500_000, duplicatePpm: 100_000, duplicateSpreadMicros: 50 },
      faults: [{ kind: 'loss', at: 0, until: 10, ppm: 500_000 }],
    });
    world.runUntil(0);
    expect(world.network.link(0, 1).lossPpm).toBe(750_000);
    world.runUntil(10);
    expect(world.network.link(0, 1)).toMatchObject({
      lossPpm: 500_000,
      duplicatePpm: 100_000,
      duplicateSpreadMicros: 50,
    });
  });
});

it('this file tests every kind of fault, except for disk faults and those with their own tests', () => {
  const kinds = FAULT_DEFINITIONS.filter(({ family }) => family !== 'disks').map(({ kind }) => kind);
  expect([...Object.keys(demonstrations), ...SHOWN_ELSEWHERE].toSorted()).toEqual(kinds.toSorted());
});
