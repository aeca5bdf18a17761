import { describe, expect, it } from 'vitest';
import type { CapacityOptions, Fault } from '../../../src/index.ts';
import type { World } from '../../../src/internal.ts';
import { fired, hostOf, note, received, worldOf } from '../../support/inbox-worlds.ts';

const link = { delay: { kind: 'constant', micros: 1_000 } } as const;
const plain: CapacityOptions = {
  workers: 1,
  queueLimit: 100,
  dropPolicy: 'newest',
  service: { kind: 'constant', micros: 10_000 },
};

function worldWith(capacity: Partial<CapacityOptions>, faults: readonly Fault[] = [], seed = '1'): World {
  return worldOf({ link, faults, nodes: [undefined, { capacity: { ...plain, ...capacity } }] }, seed);
}

/** The first node sends `count` notes to the second, one every 10 microseconds: '0', '1' and so on. */
function burst(world: World, atMicros: number, count: number): void {
  for (let i = 0; i < count; i += 1) {
    world.runUntil(atMicros + 10 * i);
    hostOf(world, 0).send(1, note(String(i)));
  }
}

function arrivals(world: World): [number, string][] {
  return received(world, 1).map(({ atMicros, message }) => [atMicros, message.text ?? message.type]);
}

const texts = (world: World): string[] => arrivals(world).map(([, text]) => text);

describe('a node with limited capacity', () => {
  it('handles a message after its service time and queues the others', () => {
    const world = worldWith({});
    burst(world, 0, 3);
    world.runUntil(5_000);
    expect(world.view.queueLengthOf(1)).toBe(2);
    world.runUntil(100_000);
    expect(arrivals(world)).toEqual([
      [11_000, '0'],
      [21_000, '1'],
      [31_000, '2'],
    ]);
    expect([world.view.queueLengthOf(1), world.view.queueLengthOf(0)]).toEqual([0, 0]);
  });

  it('serves one message per worker concurrently', () => {
    const world = worldWith({ workers: 2 });
    burst(world, 0, 3);
    world.runUntil(100_000);
    expect(arrivals(world)).toEqual([
      [11_000, '0'],
      [11_010, '1'],
      [21_000, '2'],
    ]);
  });

  it.each([
    ['newest', ['0', '1', '2']],
    ['oldest', ['0', '4', '5']],
  ] as const)('drops the %s message if its queue is full', (dropPolicy, kept) => {
    const world = worldWith({ queueLimit: 2, dropPolicy });
    burst(world, 0, 6);
    world.runUntil(100_000);
    expect([texts(world), world.results.tally.coverage.get('load/overload')]).toEqual([kept, 3]);
  });

  it('drops each message with the same probability under the random policy', () => {
    const counts = new Map<string, number>();
    for (let seed = 0; seed < 300; seed += 1) {
      const world = worldWith({ queueLimit: 2, dropPolicy: 'random' }, [], String(seed));
      burst(world, 0, 4);
      world.runUntil(100_000);
      expect(texts(world)).toHaveLength(3);
      for (const text of texts(world)) counts.set(text, (counts.get(text) ?? 0) + 1);
    }
    expect(counts.get('0')).toBe(300);
    for (const text of ['1', '2', '3']) expect(Math.abs((counts.get(text) as number) - 200)).toBeLessThan(35);
  });

  it('accepts messages only while a worker is free if its queue limit is 0', () => {
    const world = worldWith({ queueLimit: 0 });
    burst(world, 0, 3);
    world.runUntil(50_000);
    burst(world, 60_000, 1);
    world.runUntil(100_000);
    expect(arrivals(world)).toEqual([
      [11_000, '0'],
      [71_000, '0'],
    ]);
  });

  it('handles timers and messages to itself while overloaded', () => {
    const world = worldWith({});
    burst(world, 0, 5);
    hostOf(world, 1).after(2_000, { type: 'Alarm' });
    hostOf(world, 1).send(1, note('own'));
    world.runUntil(3_000);
    expect([texts(world), fired(world, 1)]).toEqual([['own'], [expect.objectContaining({ atMicros: 2_040 })]]);
  });

  it('loses all queued and in-progress messages in a crash', () => {
    const world = worldWith({}, [{ kind: 'crash', at: 5_000, until: 6_000, nodes: [1] }]);
    burst(world, 0, 3);
    burst(world, 7_000, 1);
    world.runUntil(100_000);
    expect(arrivals(world)).toEqual([[18_000, '0']]);
  });

  it('defers messages whose service time ends during a pause', () => {
    const world = worldWith({}, [{ kind: 'pause', at: 5_000, until: 50_000, nodes: [1] }]);
    burst(world, 0, 2);
    burst(world, 6_000, 1);
    world.runUntil(100_000);
    expect(arrivals(world)).toEqual([
      [50_000, '0'],
      [60_000, '1'],
      [70_000, '0'],
    ]);
  });

  it('does not change the network', () => {
    const bare = worldOf({ link, nodes: [undefined, {}] });
    const fast = worldWith({ workers: 100, service: { kind: 'constant', micros: 0 } });
    for (const world of [bare, fast]) {
      burst(world, 0, 5);
      world.runUntil(10_000);
    }
    expect(arrivals(fast)).toEqual(arrivals(bare));
  });

  it.each([
    [{ workers: 0 }, '`workers` in the capacity of n2 is 0; expected an integer >= 1'],
    [{ queueLimit: -1 }, '`queueLimit` in the capacity of n2 is -1; expected an integer >= 0'],
    [{ dropPolicy: 'none' }, '`dropPolicy` in the capacity of n2 is "none"; expected one of newest, oldest, random'],
    [
      { service: { kind: 'constant', micros: -1 } },
      '`service.micros` in the capacity of n2 is -1; expected microseconds, an integer >= 0',
    ],
  ])('is rejected if its options are invalid: %j', (capacity, message) => {
    expect(() => worldWith(capacity as Partial<CapacityOptions>)).toThrow(message);
  });
});

describe('slow-node faults with `percent`', () => {
  it('multiply the service time while they are active', () => {
    const slow = { kind: 'slow-node', nodes: [1], percent: 300 } as const;
    const one = worldWith({}, [{ ...slow, at: 500, until: 35_000 }]);
    burst(one, 0, 3);
    one.runUntil(200_000);
    // The message in service when the fault ends starts over at the normal speed.
    expect(arrivals(one)).toEqual([
      [31_000, '0'],
      [45_000, '1'],
      [55_000, '2'],
    ]);
    const two = worldWith({}, [
      { ...slow, at: 0 },
      { ...slow, at: 0, percent: 200 },
    ]);
    burst(two, 10, 1);
    two.runUntil(200_000);
    expect(arrivals(two)).toEqual([[61_010, '0']]);
  });

  it('are rejected for a node with unlimited capacity', () => {
    expect(() => worldWith({}, [{ kind: 'slow-node', at: 0, nodes: [0], percent: 200 }])).toThrow(
      'plan.faults[0].nodes includes n1, which has no capacity limit; set its capacity or use handlerMicros',
    );
  });
});
