import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sized } from '../../../../testing/test-kit.ts';
import type { Fault, NodeId, TraceLine } from '../../src/index.ts';
import type { World } from '../../src/internal.ts';
import { hostOf, note, notes, inbox, worldOf } from '../support/inbox-worlds.ts';

const LINK = { delay: { kind: 'constant', micros: 100 } } as const;

function worldWith(nodeCount: number, faults: readonly Fault[], seed = '1', trace?: (line: TraceLine) => void): World {
  const programs = Array.from({ length: nodeCount }, () => inbox());
  return worldOf({ programs, link: LINK, faults }, seed, trace === undefined ? {} : { trace });
}

/** Lists the links between distinct nodes, such as `0>1`, that match the predicate. */
function pairsWhere(nodeCount: number, accepts: (from: NodeId, to: NodeId) => boolean): string[] {
  const pairs: string[] = [];
  for (let from = 0; from < nodeCount; from += 1) {
    for (let to = 0; to < nodeCount; to += 1) if (from !== to && accepts(from, to)) pairs.push(`${from}>${to}`);
  }
  return pairs;
}

function cutPairs(world: World): string[] {
  return pairsWhere(world.nodes.length, (from, to) => world.network.link(from, to).cutBy.length > 0);
}

/** The links that a fault cuts. */
function cutBy(nodeCount: number, fault: object): string[] {
  const world = worldWith(nodeCount, [{ at: 0, ...fault } as Fault]);
  world.runUntil(0);
  return cutPairs(world);
}

const nodeCount = fc.integer({ min: 2, max: 7 });
/** Generates a cluster size and a shuffled subset of its nodes. */
const someNodes = nodeCount.chain((count) =>
  fc.tuple(
    fc.constant(count),
    fc.shuffledSubarray(
      Array.from({ length: count }, (_, id) => id),
      { minLength: 1 },
    ),
  ),
);
/** Assigns each node to a group, where 0 means no group. */
const grouping = fc.array(fc.integer({ min: 0, max: 3 }), { minLength: 2, maxLength: 7 });
const membersOf = (grouped: readonly number[], group: number): number[] =>
  grouped.flatMap((own, id) => (own === group ? [id] : []));
const groupsOf = (grouped: readonly number[]): number[][] => [1, 2, 3].map((group) => membersOf(grouped, group));
const RUNS = { numRuns: 100, seed: 1 };

describe('a partition', () => {
  it('separates its groups but leaves ungrouped nodes connected', async () => {
    const property = fc.property(grouping, (grouped) => {
      const across = (a: NodeId, b: NodeId): boolean =>
        grouped[a] !== 0 && grouped[b] !== 0 && grouped[a] !== grouped[b];
      expect(cutBy(grouped.length, { kind: 'partition', groups: groupsOf(grouped) })).toEqual(
        pairsWhere(grouped.length, across),
      );
    });
    await fc.assert(property, RUNS);
  });

  it('puts unlisted nodes in the othersJoin group', async () => {
    const property = fc.property(grouping, fc.integer({ min: 0, max: 2 }), (grouped, othersJoin) => {
      const side = (node: NodeId): number => grouped[node] || othersJoin + 1;
      const fault = { kind: 'partition', groups: groupsOf(grouped), othersJoin };
      expect(cutBy(grouped.length, fault)).toEqual(pairsWhere(grouped.length, (a, b) => side(a) !== side(b)));
    });
    await fc.assert(property, RUNS);
  });

  it('cuts all links to isolated nodes, apart from the listed exceptions', async () => {
    const property = fc.property(someNodes, fc.nat(6), ([count, nodes], at) => {
      const exception = at % count;
      const isCut = (a: NodeId, b: NodeId): boolean => nodes.includes(a) || nodes.includes(b);
      expect(cutBy(count, { kind: 'isolation', nodes })).toEqual(pairsWhere(count, isCut));
      expect(cutBy(count, { kind: 'isolation', nodes, except: [exception] })).toEqual(
        pairsWhere(count, (a, b) => isCut(a, b) && a !== exception && b !== exception),
      );
    });
    await fc.assert(property, RUNS);
  });

  it('only separates the given pairs if it is partial', async () => {
    const pairs = fc.array(fc.tuple(fc.nat(4), fc.nat(4)), { maxLength: 6 });
    const property = fc.property(pairs, (named) => {
      const isNamed = (a: NodeId, b: NodeId): boolean =>
        named.some((pair) => pair.includes(a) && pair.includes(b) && pair[0] !== pair[1]);
      expect(cutBy(5, { kind: 'partial-partition', pairs: named })).toEqual(pairsWhere(5, isNamed));
    });
    await fc.assert(property, RUNS);
  });
});

/** Generates a partition with no start or end time. */
const anyPartition = fc.oneof(
  fc.record({
    kind: fc.constant('partition'),
    groups: fc.constantFrom(
      [
        [0, 1],
        [2, 3, 4],
      ],
      [[0], [1], [2]],
      [[4], [0, 1, 2, 3]],
    ),
  }),
  fc.record({
    kind: fc.constant('one-way-partition'),
    from: fc.constantFrom([0], [1, 2]),
    to: fc.constantFrom([], [3, 4]),
  }),
  fc.record({ kind: fc.constant('isolation'), nodes: fc.constantFrom([0], [3, 1]) }),
  fc.record({
    kind: fc.constant('partial-partition'),
    pairs: fc.constantFrom(
      [[0, 1]],
      [
        [1, 2],
        [1, 3],
      ],
    ),
  }),
);

describe('overlapping partitions', () => {
  it('end independently', async () => {
    const span = fc.tuple(fc.nat(50), fc.integer({ min: 1, max: 50 }));
    const property = fc.property(fc.array(fc.tuple(anyPartition, span), { minLength: 1, maxLength: 5 }), (drawn) => {
      const faults = drawn.map(
        ([fault, [at, length]]) => ({ ...fault, at: at * 10, until: (at + length) * 10 }) as Fault & { until: number },
      );
      const world = worldWith(5, faults);
      for (let now = 5; now < 1_100; now += 10) {
        world.runUntil(now);
        const active = faults.filter(({ at, until }) => at < now && now < until);
        const expected = new Set(active.flatMap((fault) => cutBy(5, { ...fault, at: 0, until: 10 })));
        expect(cutPairs(world)).toEqual(pairsWhere(5, (a, b) => expected.has(`${a}>${b}`)));
      }
    });
    await fc.assert(property, { numRuns: sized(8, 30), seed: 1 });
  });
});

describe('a partition that heals in steps', () => {
  const piecemeal = { at: 1_000, until: 2_000, healSpreadMicros: 5_000 } as const;

  it('reconnects pairs one by one over the healing period', async () => {
    const property = fc.property(anyPartition, fc.string(), (fault, seed) => {
      const world = worldWith(5, [{ ...fault, ...piecemeal } as Fault], seed);
      world.runUntil(1_999);
      let before = cutPairs(world);
      expect(before).toEqual(cutBy(5, fault));
      for (let now = 2_000; now <= 7_000; now += 125) {
        world.runUntil(now);
        const after = cutPairs(world);
        expect(before).toEqual(expect.arrayContaining(after));
        before = after;
      }
      expect(before).toEqual([]);
      expect(world.faults.active).toEqual([]);
    });
    await fc.assert(property, { numRuns: 40, seed: 1 });
  });

  it('heals a large cluster in 16 steps', () => {
    const ids = Array.from({ length: 80 }, (_, id) => id);
    const world = worldWith(80, [{ kind: 'partition', groups: [ids.slice(0, 40), ids.slice(40)], ...piecemeal }]);
    world.runUntil(1_999);
    const cutCounts = [cutPairs(world).length];
    while (world.step(7_000)) cutCounts.push(cutPairs(world).length);
    expect([cutCounts[0], cutCounts.at(-1)]).toEqual([2 * 40 * 40, 0]);
    expect(cutCounts).toEqual([...new Set(cutCounts)].sort((one, other) => other - one));
    expect(cutCounts).toHaveLength(1 + 16);
  });

  it('reconnects pairs at regular intervals, in random order, and in both directions together', () => {
    const orders = ['1', '2', '3', '4'].map((seed) => {
      const heals: [number, string][] = [];
      const world = worldWith(
        4,
        [
          {
            kind: 'partition',
            groups: [
              [0, 1],
              [2, 3],
            ],
            ...piecemeal,
            healSpreadMicros: 3_000,
          },
        ],
        seed,
      );
      world.runUntil(1_999);
      let cut = cutPairs(world);
      while (cut.length > 0) {
        world.runUntil(world.nowMicros + 1);
        const left = cutPairs(world);
        for (const pair of cut.filter((each) => !left.includes(each))) heals.push([world.nowMicros, pair]);
        cut = left;
      }
      expect(heals.map(([at]) => at)).toEqual([2_000, 2_000, 3_000, 3_000, 4_000, 4_000, 5_000, 5_000]);
      const pairs = heals.map(([, pair]) => pair.split('>').toSorted().join('-'));
      expect(new Set(pairs).size).toBe(4);
      return pairs.join(' ');
    });
    expect(new Set(orders).size).toBeGreaterThan(1);
  });

  it('shows the steps in the trace', () => {
    const healsOf = (): unknown[] => {
      const lines: TraceLine[] = [];
      const world = worldWith(3, [{ kind: 'isolation', nodes: [1], ...piecemeal }], '1', (line) => lines.push(line));
      world.runUntil(10_000);
      return lines.filter(({ kind }) => kind === 'heal').map(({ atMicros, type }) => [atMicros, type]);
    };
    expect(healsOf()).toEqual([
      [2_000, 'isolation'],
      [7_000, 'isolation'],
    ]);
    expect(healsOf()).toEqual(healsOf());
  });
});

describe('a partition with hold', () => {
  it('delivers blocked messages in order when it ends', () => {
    const world = worldWith(3, [{ kind: 'partition', groups: [[0], [1, 2]], hold: true, at: 1_050, until: 5_000 }]);
    world.runUntil(1_000);
    hostOf(world, 0).send(1, note('under way'));
    world.runUntil(1_200);
    for (const text of ['a', 'b', 'c']) {
      hostOf(world, 0).send(1, note(text));
      world.runUntil(world.nowMicros + 10);
    }
    world.runUntil(4_999);
    expect(notes(world, 1)).toEqual([]);
    expect(world.network.counts).toMatchObject({ blocked: 4, cut: 0 });
    world.runUntil(5_000);
    expect(notes(world, 1)).toEqual(['under way', 'a', 'b', 'c']);
  });

  it('does not hold messages that another partition drops', () => {
    const world = worldWith(2, [
      { kind: 'isolation', nodes: [0], hold: true, at: 0, until: 5_000 },
      { kind: 'isolation', nodes: [0], at: 2_000, until: 8_000 },
    ]);
    world.runUntil(1_000);
    hostOf(world, 0).send(1, note('held'));
    world.runUntil(3_000);
    hostOf(world, 0).send(1, note('lost'));
    world.runUntil(7_999);
    expect(notes(world, 1)).toEqual([]);
    world.runUntil(9_000);
    expect(notes(world, 1)).toEqual(['held']);
  });
});
