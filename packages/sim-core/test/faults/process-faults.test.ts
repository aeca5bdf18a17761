import { describe, expect, it } from 'vitest';
import type { Fault } from '../../src/index.ts';
import type { World } from '../../src/internal.ts';
import { fired, hostOf, note, notes, received, inbox, sendAt, worldOf, type Setup } from '../support/inbox-worlds.ts';

const link = { delay: { kind: 'constant', micros: 1_000 } } as const;

function worldWith(faults: readonly Fault[], setup: Setup = {}): World {
  return worldOf({ link, faults, ...setup });
}

/** The messages that a node received, with their times. */
function arrivals(world: World, node: number): [number, string][] {
  return received(world, node).map(({ atMicros, message }) => [atMicros, message.text]);
}

describe('a killed process', () => {
  it('can read its unsynced writes after the restart, unless a power loss follows', () => {
    for (const [more, survives] of [
      [[], true],
      [[{ kind: 'crash', at: 6_000, until: 7_000, nodes: [1] }], false],
    ] as const) {
      const world = worldWith([{ kind: 'kill', at: 5_000, until: 8_000, nodes: [1] }, ...more]);
      world.runUntil(4_000);
      hostOf(world, 1).disk.cell('term').write(3);
      hostOf(world, 1).disk.log('wal').append('a');
      world.runUntil(9_000);
      const { disk } = hostOf(world, 1);
      expect([disk.cell('term').read(), disk.log('wal').lastIndex]).toEqual(survives ? [3, 1] : [undefined, 0]);
      expect(world.view.durableDiskOf(1).readCell('term')).toBeUndefined();
      // The disk still works after the restart.
      disk.cell('term').write(4);
      disk.sync();
      world.runUntil(12_000);
      expect(world.view.durableDiskOf(1).readCell('term')).toBe(4);
    }
  });

  it('loses its state, its timers and any messages waiting for a sync', () => {
    const world = worldWith([{ kind: 'kill', at: 5_000, until: 8_000, nodes: [0] }]);
    sendAt(world, 0, 'before');
    world.runUntil(4_900);
    hostOf(world, 0).after(500, { type: 'Alarm' });
    hostOf(world, 0).disk.cell('term').write(1);
    hostOf(world, 0).sendWhenDurable(1, note('held back'));
    world.runUntil(20_000);
    expect([world.view.bootCountOf(0), fired(world, 0), notes(world, 1)]).toEqual([2, [], ['before']]);
  });
});

describe('a killed process whose machine writes back the page cache', () => {
  /** Returns the unsynced data that survives a power loss shortly after the process was killed. */
  const afterwards = (writesBack: boolean): unknown => {
    const world = worldWith([
      { kind: 'kill', at: 5_000, until: 40_000, nodes: [0], writesBack },
      { kind: 'crash', at: 20_000, until: 30_000, nodes: [0] },
    ]);
    world.runUntil(4_900);
    hostOf(world, 0).disk.cell('term').write(1);
    world.runUntil(50_000);
    return hostOf(world, 0).disk.cell('term').read();
  };

  it('keeps its unsynced writes through a later power loss', () => {
    expect(afterwards(true)).toBe(1);
  });

  it('loses its unsynced writes in a power loss if they are not written back', () => {
    expect(afterwards(false)).toBeUndefined();
  });
});

describe('an outage of one microsecond', () => {
  it.each([
    ['kill', 7],
    ['crash', undefined],
  ] as const)('(%s) restarts the node before others can notice', (kind, value) => {
    const world = worldWith([{ kind, at: 5_000, until: 5_001, nodes: [1] }]);
    sendAt(world, 4_500, 'arrives after it');
    world.runUntil(4_999);
    hostOf(world, 1).disk.cell('term').write(7);
    hostOf(world, 1).after(5, { type: 'Alarm' });
    world.runUntil(6_000);
    expect([world.view.bootCountOf(1), hostOf(world, 1).disk.cell('term').read()]).toEqual([2, value]);
    expect([notes(world, 1), fired(world, 1)]).toEqual([['arrives after it'], []]);
  });
});

describe('a crash that wipes the disk', () => {
  it('boots the node with the same name and an empty disk', () => {
    const world = worldWith([{ kind: 'wipe-disk', at: 5_000, until: 6_000, nodes: [1] }]);
    hostOf(world, 1).disk.cell('term').write(7);
    hostOf(world, 1).disk.sync();
    world.runUntil(4_000);
    expect(world.view.durableDiskOf(1).readCell('term')).toBe(7);
    world.runUntil(7_000);
    expect([
      world.view.bootCountOf(1),
      hostOf(world, 1).disk.cellNames(),
      world.view.durableDiskOf(1).cellNames(),
    ]).toEqual([2, [], []]);
  });
});

describe('a kill with a version', () => {
  const versions = {
    next: { program: { ...inbox(), kind: 'inbox-2' } },
    last: {
      program: { ...inbox(), kind: 'inbox-3', messageTypes: ['Note', 'Ping', 'Pong', 'New'] },
      options: { flag: true },
    },
  };
  const setup: Setup = { nodes: [undefined, { versions }] };
  const kindAt = (world: World, at: number): string => {
    world.runUntil(at);
    return world.view.kindOf(1);
  };

  it('keeps the new version across crashes, until another fault restores the original', () => {
    const world = worldWith(
      [
        { kind: 'kill', at: 5_000, until: 5_001, nodes: [1], version: 'next' },
        { kind: 'crash', at: 8_000, until: 9_000, nodes: [1] },
        { kind: 'kill', at: 19_999, until: 20_000, nodes: [1], version: 'original' },
      ],
      setup,
    );
    expect([4_999, 5_001, 10_000, 19_998, 20_000].map((at) => kindAt(world, at))).toEqual([
      'inbox',
      'inbox-2',
      'inbox-2',
      'inbox-2',
      'inbox',
    ]);
    expect(world.view.bootCountOf(1)).toBe(4);
    expect(world.view.kindOf(0)).toBe('inbox');
  });

  it('boots the version of the fault that ends last, if several overlap', () => {
    const world = worldWith(
      [
        { kind: 'kill', at: 5_000, until: 30_000, nodes: [1], version: 'last' },
        { kind: 'kill', at: 10_000, until: 20_000, nodes: [1], version: 'next' },
      ],
      setup,
    );
    expect([kindAt(world, 31_000), world.view.bootCountOf(1)]).toEqual(['inbox-3', 2]);
  });

  it('is rejected if the node has no such version', () => {
    const of = (node: number, version: string) => (): unknown =>
      worldWith([{ kind: 'kill', at: 1, nodes: [node], version }], setup);
    expect(of(1, 'first')).toThrow("plan.faults[0].version is 'first', but n2 only has these versions: next, last");
    expect(of(0, 'next')).toThrow("plan.faults[0].version is 'next', but n1 has no versions");
  });
});

describe('a gray failure', () => {
  const ping = { type: 'Ping' } as const;

  it('blocks messages by type and sender, but does not block timers', () => {
    const world = worldWith([{ kind: 'gray-failure', at: 2_000, nodes: [1], types: ['Note'], from: [0] }]);
    world.runUntil(3_000);
    hostOf(world, 1).after(500, { type: 'Alarm' });
    hostOf(world, 0).send(1, note('request'));
    hostOf(world, 0).send(1, ping);
    hostOf(world, 2).send(1, note('from another'));
    hostOf(world, 1).send(1, note('to itself'));
    world.runUntil(9_000);
    expect(
      received(world, 1)
        .map(({ message }) => message.text ?? message.type)
        .toSorted(),
    ).toEqual(['Ping', 'from another', 'to itself']);
    expect(fired(world, 1)).toHaveLength(1);
    expect(world.results.tally.coverage.get('effect/gray-failure')).toBe(1);
    // The fault does not affect the senders.
    hostOf(world, 1).send(0, note('to the sender'));
    world.runUntil(12_000);
    expect(notes(world, 0)).toEqual(['to the sender']);
  });

  it.each([
    [
      'released',
      [
        [9_000, '0'],
        [9_000, '1'],
        [10_500, 'after'],
      ],
    ],
    ['dropped', [[10_500, 'after']]],
  ] as const)('ends with the blocked messages %s', (atEnd, expected) => {
    const world = worldWith([{ kind: 'gray-failure', at: 2_000, until: 9_000, nodes: [1], atEnd }]);
    sendAt(world, 3_000, '0');
    sendAt(world, 4_000, '1');
    sendAt(world, 9_500, 'after');
    world.runUntil(20_000);
    expect(arrivals(world, 1)).toEqual(expected);
    expect(world.results.tally.coverage.get('load/stuck') ?? 0).toBe(atEnd === 'dropped' ? 2 : 0);
  });

  it('releases only messages that no other fault blocks', () => {
    const world = worldWith([
      { kind: 'gray-failure', at: 2_000, until: 9_000, nodes: [1], types: ['Note'] },
      { kind: 'gray-failure', at: 2_000, until: 12_000, nodes: [1], from: [2] },
    ]);
    sendAt(world, 3_000, 'of the first');
    world.runUntil(3_000);
    hostOf(world, 2).send(1, ping);
    world.runUntil(9_000);
    expect(notes(world, 1)).toEqual(['of the first']);
    world.runUntil(12_000);
    expect(received(world, 1)).toHaveLength(2);
  });

  it('loses the blocked messages if the node crashes', () => {
    const world = worldWith([
      { kind: 'gray-failure', at: 2_000, until: 9_000, nodes: [1] },
      { kind: 'crash', at: 5_000, until: 6_000, nodes: [1] },
    ]);
    sendAt(world, 3_000, 'lies there');
    world.runUntil(20_000);
    expect(notes(world, 1)).toEqual([]);
  });

  it('is rejected if the message type does not exist', () => {
    const run = (): unknown => worldWith([{ kind: 'gray-failure', at: 2_000, nodes: [1], types: ['Nope'] }]);
    expect(run).toThrow(
      "plan.faults[0].types includes 'Nope'; expected one of this scenario's message types: Note, Ping, Pong",
    );
  });
});

describe('a slow node', () => {
  it('handles messages and timers late but in order, until the fault ends', () => {
    const world = worldWith([{ kind: 'slow-node', at: 0, until: 20_000, nodes: [1], handlerMicros: 5_000 }]);
    world.runUntil(0);
    for (const text of ['0', '1', '2']) sendAt(world, world.nowMicros + 10, text);
    hostOf(world, 1).after(1_015, { type: 'Alarm' });
    for (const text of ['3', '4']) sendAt(world, world.nowMicros + 10, text);
    sendAt(world, 25_000, 'afterwards');
    world.runUntil(50_000);
    expect(arrivals(world, 1)).toEqual([
      [6_010, '0'],
      [11_010, '1'],
      [16_010, '2'],
      [20_000, '3'],
      [20_000, '4'],
      [26_000, 'afterwards'],
    ]);
    expect(fired(world, 1).map(({ atMicros }) => atMicros)).toEqual([20_000]);
  });

  it('respects timers that are canceled or reset while queued', () => {
    const world = worldWith([{ kind: 'slow-node', at: 0, nodes: [1], handlerMicros: 5_000 }]);
    world.runUntil(100);
    const host = hostOf(world, 1);
    const ids = [host.after(10, { type: 'Alarm' }), host.after(20, { type: 'Tick' })];
    world.runUntil(1_000);
    host.cancelTimer(ids[0] as number);
    host.resetTimer(ids[1] as number, 29_000);
    world.runUntil(100_000);
    expect(fired(world, 1).map(({ atMicros, timer }) => [atMicros, timer.type])).toEqual([[35_000, 'Tick']]);
  });

  it('delays messages that waited for a sync', () => {
    const world = worldWith([{ kind: 'slow-node', at: 0, nodes: [0], handlerMicros: 5_000 }]);
    world.runUntil(100);
    hostOf(world, 0).disk.cell('term').write(1);
    hostOf(world, 0).sendWhenDurable(1, note('durable'));
    world.runUntil(100_000);
    expect(arrivals(world, 1)).toEqual([[7_100, 'durable']]);
  });
});

describe('a node that is restarted while it is paused', () => {
  const faults: Fault[] = [
    { kind: 'pause', at: 1_000, until: 9_000, nodes: [1] },
    { kind: 'crash', at: 5_000, until: 6_000, nodes: [1] },
  ];

  it('boots when the pause ends, before it handles waiting messages', () => {
    const booted: number[] = [];
    const program = inbox({ start: (host) => void booted.push(host.clock.monotonic()) });
    const world = worldWith(faults, { programs: [inbox(), program] });
    sendAt(world, 7_000, 'arrived since');
    world.runUntil(8_999);
    expect([booted, world.view.isUp(1), world.view.isPaused(1)]).toEqual([[0], false, true]);
    world.runUntil(9_000);
    expect([booted, world.view.isUp(1), arrivals(world, 1)]).toEqual([[0, 9_000], true, [[9_000, 'arrived since']]]);
  });

  it('boots only once if it crashes again during the pause', () => {
    const world = worldWith([...faults, { kind: 'crash', at: 7_500, until: 12_000, nodes: [1] }]);
    sendAt(world, 6_500, 'lost in the second crash');
    world.runUntil(11_999);
    expect([world.view.isUp(1), world.view.bootCountOf(1)]).toEqual([false, 1]);
    world.runUntil(20_000);
    expect([world.view.isUp(1), world.view.bootCountOf(1), notes(world, 1)]).toEqual([true, 2, []]);
  });
});
