/** Two faults of one kind that start at the same time on one node still end independently. */
import { describe, expect, it } from 'vitest';
import type { Disk } from '../../src/index.ts';
import type { World } from '../../src/internal.ts';
import { worldWith } from '../support/demonstrate.ts';
import { hostOf } from '../support/inbox-worlds.ts';

const AT = 5_000;

/** Builds a world in which the first node's test data is durable before the faults start. */
function holding(faults: readonly object[], write: (disk: Disk) => void): World {
  const world = worldWith(faults);
  const { disk } = hostOf(world, 0);
  write(disk);
  disk.sync();
  world.runUntil(AT - 1);
  return world;
}

/** The first node's cells that its program can read correctly. */
function soundCells(world: World): boolean[] {
  world.isInHandler = true;
  const sound = ['a', 'b'].map((name) => {
    try {
      return hostOf(world, 0).disk.cell(name).read() === `text of ${name}`;
    } catch {
      return false;
    }
  });
  world.isInHandler = false;
  return sound;
}

const writeCells = (disk: Disk): void => ['a', 'b'].forEach((name) => disk.cell(name).write(`text of ${name}`));

const isUp = (world: World, atMicros: number): boolean => {
  world.runUntil(atMicros);
  return world.view.isUp(0);
};

describe('two simultaneous faults of the same kind on one node', () => {
  it.each([
    ['bit-rot', { node: 0 }],
    ['bit-rot', { node: 0, failsReads: true }],
  ])('have their disk damage (%s) repaired separately', (kind, on) => {
    const faults = [
      { kind, at: AT, until: 10_000, cellPrefix: 'a', ...on },
      { kind, at: AT, until: 20_000, cellPrefix: 'b', ...on },
    ];
    const world = holding(faults, writeCells);
    const seen = [AT - 1, AT, 10_000, 20_000].map((at) => {
      world.runUntil(at);
      return soundCells(world);
    });
    expect(seen).toEqual([
      [true, true],
      [false, false],
      [true, false],
      [true, true],
    ]);
  });

  it('each repair only their own misdirected writes', () => {
    const faults = [
      { kind: 'misdirected-write', at: AT, until: 10_000, nodes: [0], ppm: 1_000_000, prefix: 'a' },
      { kind: 'misdirected-write', at: AT, until: 20_000, nodes: [0], ppm: 1_000_000, prefix: 'b' },
    ];
    const world = holding(faults, (disk) => ['a', 'b', 'c'].forEach((name) => disk.cell(name).write('old')));
    world.runUntil(AT);
    writeCells(hostOf(world, 0).disk);
    hostOf(world, 0).disk.sync();
    world.runUntil(10_000);
    // The write to `b` is still misdirected.
    expect(soundCells(world)[1]).toBe(false);
    world.runUntil(20_000);
    expect(soundCells(world)).toEqual([true, true]);
  });

  it('each roll back the disk when they end', () => {
    const faults = [
      { kind: 'rollback-disk', at: AT, until: 10_000, nodes: [0] },
      { kind: 'rollback-disk', at: AT, until: 20_000, nodes: [0] },
    ];
    const world = holding(faults, writeCells);
    for (const end of [10_000, 20_000]) {
      world.runUntil(end - 3_000);
      hostOf(world, 0).disk.cell('a').write('newer');
      hostOf(world, 0).disk.sync();
      world.runUntil(end - 1);
      expect(soundCells(world)).toEqual([false, true]);
      world.runUntil(end);
      expect(soundCells(world)).toEqual([true, true]);
    }
    expect(world.results.tally.coverage.get('effect/rollback-disk')).toBe(2);
  });

  it('must both end before the node reboots', () => {
    const world = worldWith([
      { kind: 'crash', at: AT, until: 10_000, nodes: [0] },
      { kind: 'crash', at: AT, until: 20_000, nodes: [0] },
    ]);
    expect([AT - 1, AT, 10_000, 19_999, 20_000].map((at) => isUp(world, at))).toEqual([
      true,
      false,
      false,
      false,
      true,
    ]);
  });
});
