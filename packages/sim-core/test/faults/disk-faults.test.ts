import { describe, expect, it } from 'vitest';
import { DiskError, FAULT_DEFINITIONS, type Disk, type Fault } from '../../src/index.ts';
import type { World } from '../../src/internal.ts';
import { demonstrate, worldWith, type Demonstration } from '../support/demonstrate.ts';
import { hostOf } from '../support/inbox-worlds.ts';

/** Duration of each measurement. */
const MEASURING = 5_000;

/** Runs a disk operation as the first node's program. Returns its result or error code. */
function asProgram(world: World, body: (disk: Disk) => unknown): unknown {
  world.isInHandler = true;
  try {
    return body(hostOf(world, 0).disk);
  } catch (error) {
    if (!(error instanceof DiskError)) throw error;
    return error.code;
  } finally {
    world.isInHandler = false;
  }
}

/** Measures the duration of a sync on the first node. */
function syncMicros(world: World): number {
  const startedAt = world.nowMicros;
  const { disk } = hostOf(world, 0);
  disk.cell('measured').write(startedAt);
  disk.sync();
  while (world.view.durableDiskOf(0).readCell('measured') !== startedAt) world.runUntil(world.nowMicros + 1);
  return world.nowMicros - startedAt;
}

/** Writes a cell and syncs. Returns whether the program thinks the write is durable, and whether it really is. */
function syncs(world: World): unknown {
  const { disk } = world.nodes[0]!;
  const startedAt = world.nowMicros;
  disk.cell('other').write('other');
  disk.cell('measured').write(startedAt);
  disk.sync();
  world.runUntil(startedAt + MEASURING);
  return [disk.isClean, disk.durable.readCell('measured') === startedAt];
}

const threeRecords = (disk: Disk, round: string): void => {
  for (const record of ['a', 'b', 'c']) disk.log(round).append(record);
};

/** On a healthy disk, syncs take 1,000 microseconds. */
const demonstrations: Record<string, Demonstration> = {
  'slow-disk': { fault: { nodes: [0], extraMicros: 500 }, measure: syncMicros, healthy: 1_000, faulty: 1_500 },
  'stalled-disk': { fault: { nodes: [0] }, measure: syncs, healthy: [true, true], faulty: [false, false] },
  'sync-lies': { fault: { nodes: [0] }, measure: syncs, healthy: [true, true], faulty: [true, false] },
  'sync-fails': { fault: { nodes: [0] }, measure: syncs, healthy: [true, true], faulty: [true, false] },
  'disk-errors': {
    fault: { nodes: [0], operation: 'write', ppm: 1_000_000 },
    measure: (world) => asProgram(world, (disk) => typeof disk.log('wal').append('a')),
    healthy: 'number',
    faulty: 'EIO',
  },
  'disk-full': {
    fault: { nodes: [0] },
    measure: (world) => asProgram(world, (disk) => typeof disk.log('wal').append('a')),
    healthy: 'number',
    faulty: 'ENOSPC',
  },
  'misdirected-read': {
    fault: { nodes: [0], ppm: 1_000_000 },
    measure: (world) => {
      for (const name of ['a', 'b']) hostOf(world, 0).disk.cell(name).write(`in ${name}`);
      return asProgram(world, (disk) => disk.cell('a').read());
    },
    healthy: 'in a',
    faulty: 'in b',
  },
  'misdirected-write': {
    fault: { nodes: [0], ppm: 1_000_000, prefix: 'measured' },
    measure: syncs,
    healthy: [true, true],
    faulty: [true, false],
  },
};

demonstrate(demonstrations);

it.each([
  ['read', ['EIO', 'number']],
  ['write', ['sound', 'EIO']],
])('disk errors on each %s leave the other operation alone', (operation, expected) => {
  const fault = { kind: 'disk-errors', at: 5_000, nodes: [0], operation, ppm: 1_000_000 };
  const world = holding([fault], (disk) => disk.cell('read').write('sound'));
  world.runUntil(6_000);
  expect([
    asProgram(world, (disk) => disk.cell('read').read()),
    asProgram(world, (disk) => typeof disk.log('wal').append('a')),
  ]).toEqual(expected);
});

/** Builds a world in which the first node's test data is durable by 2,000 microseconds. */
function holding(faults: readonly object[], write: (disk: Disk) => void): World {
  const world = worldWith(faults);
  const { disk } = hostOf(world, 0);
  write(disk);
  disk.sync();
  world.runUntil(2_000);
  return world;
}

describe('bit rot', () => {
  const value = { version: 1 };
  const cellAfter = (fault: Partial<Fault>, name = 'chunk/7'): { world: World; value: any } => {
    const world = worldWith([{ kind: 'bit-rot', at: 5_000, node: 0, cellPrefix: 'chunk/', ...fault }]);
    const { disk } = hostOf(world, 0);
    disk.cell(name).write(value);
    disk.sync();
    world.runUntil(6_000);
    return { world, value: asProgram(world, () => disk.cell(name).read()) };
  };

  it('makes a cell unreadable, in the cache and on the disk', () => {
    const { world, value: rotten } = cellAfter({});
    expect(rotten).toBe('ECORRUPT');
    expect(world.view.durableDiskOf(0).readCell('chunk/7')).toBeUndefined();
  });

  it('ends when the cell is rewritten', () => {
    const { world } = cellAfter({});
    hostOf(world, 0).disk.cell('chunk/7').write(value);
    expect(hostOf(world, 0).disk.cell('chunk/7').read()).toEqual(value);
  });

  it('survives a crash', () => {
    const world = worldWith([
      { kind: 'bit-rot', at: 5_000, node: 0, cellPrefix: '' },
      { kind: 'crash', at: 6_000, until: 7_000, nodes: [0] },
    ]);
    hostOf(world, 0).disk.cell('data').write('sound');
    hostOf(world, 0).disk.sync();
    world.runUntil(8_000);
    expect(asProgram(world, (disk) => disk.cell('data').read())).toBe('ECORRUPT');
  });

  it('only affects cells with the prefix, and records when none match', () => {
    const { world, value: sound } = cellAfter({}, 'journal');
    expect(sound).toEqual(value);
    expect(world.results.tally.coverage.get('fault/bit-rot-found-nothing')).toBe(1);
  });
});

describe('wiping a disk', () => {
  it('erases logs and cells, so that the node boots with an empty disk', () => {
    const world = worldWith([
      { kind: 'crash', at: 5_000, until: 7_000, nodes: [1] },
      { kind: 'wipe-disk', at: 5_000, until: 7_000, nodes: [0] },
    ]);
    for (const node of [0, 1]) {
      const { disk } = hostOf(world, node);
      disk.cell('term').write(3);
      disk.log('wal').append('a');
      disk.sync();
    }
    world.runUntil(8_000);
    const { disk } = hostOf(world, 0);
    expect([disk.cellNames(), disk.log('wal').lastIndex, disk.log('wal').append('again')]).toEqual([[], 0, 1]);
    expect(hostOf(world, 1).disk.cell('term').read()).toBe(3);
  });
});

describe('bit rot outside of cells', () => {
  const place = (prefix: object): object => ({ kind: 'bit-rot', at: 5_000, until: 9_000, node: 0, ...prefix });

  it('makes one log record unreadable until the fault ends', () => {
    const world = holding([place({ logPrefix: 'wal' })], (disk) => threeRecords(disk, 'wal'));
    const read = (): unknown => [1, 2, 3].map((index) => asProgram(world, (disk) => disk.log('wal').get(index)));
    world.runUntil(6_000);
    expect((read() as string[]).filter((one) => one === 'ECORRUPT')).toHaveLength(1);
    world.runUntil(9_000);
    expect(read()).toEqual(['a', 'b', 'c']);
  });

  it('can make the last log record unreadable, with a different error from a torn write', () => {
    const world = holding([place({ logPrefix: 'wal', hitsEnd: true })], (disk) => threeRecords(disk, 'wal'));
    world.runUntil(6_000);
    expect([1, 2, 3].map((index) => asProgram(world, (disk) => disk.log('wal').get(index)))).toEqual([
      'a',
      'b',
      'ECORRUPT',
    ]);
    const durable = world.view.durableDiskOf(0);
    expect([1, 2, 3].map((index) => durable.recordError('wal', index))).toEqual([undefined, undefined, 'ECORRUPT']);
  });

  it('flips one bit of a file, in the cache and on the disk, until the fault ends', () => {
    const world = holding([place({ filePrefix: '' })], (disk) => disk.file('data').write(0, new Uint8Array(100)));
    const read = (): number[] => [...(asProgram(world, (disk) => disk.file('data').read(0, 100)) as Uint8Array)];
    world.runUntil(6_000);
    const at = read().findIndex((byte) => byte !== 0);
    expect([1, 2, 4, 8, 16, 32, 64, 128]).toContain(read()[at]);
    expect(world.view.durableDiskOf(0).readFile('data', at, 1)![0]).toBe(read()[at]);
    world.runUntil(9_000);
    expect(read()).toEqual(Array.from({ length: 100 }, () => 0));
  });

  it('is repaired when that part of the file is rewritten', () => {
    const world = holding([place({ filePrefix: '' })], (disk) => disk.file('data').write(0, new Uint8Array(100)));
    world.runUntil(6_000);
    hostOf(world, 0).disk.file('data').write(0, new Uint8Array(100));
    expect([...hostOf(world, 0).disk.file('data').read(0, 100)].every((byte) => byte === 0)).toBe(true);
  });

  it('affects any data if no prefix is given', () => {
    const world = holding([place({})], (disk) => disk.cell('only').write('text'));
    world.runUntil(6_000);
    expect(asProgram(world, (disk) => disk.cell('only').read())).toBe('ECORRUPT');
  });
});

describe('bit rot with `failsReads`', () => {
  const fault = { kind: 'bit-rot', failsReads: true, at: 5_000, until: 9_000, node: 0 };
  const write = (disk: Disk): void => {
    disk.cell('term').write(1);
    disk.log('wal').append('a');
    disk.file('data').write(0, new Uint8Array(600));
  };
  const reads: Record<string, (disk: Disk) => unknown> = {
    cellPrefix: (disk) => disk.cell('term').read(),
    logPrefix: (disk) => disk.log('wal').get(1),
    filePrefix: (disk) => disk.file('data').read(0, 600).length,
  };
  const sound: Record<string, unknown> = { cellPrefix: 1, logPrefix: 'a', filePrefix: 600 };

  it.each(Object.keys(reads))("(%s) fails a program's reads without affecting neighboring data", (hit) => {
    const world = holding([{ ...fault, [hit]: '' }], write);
    const all = (): unknown =>
      Object.fromEntries(Object.entries(reads).map(([place, read]) => [place, asProgram(world, read)]));
    expect(all()).toEqual(sound);
    world.runUntil(6_000);
    expect(all()).toEqual({ ...sound, [hit]: 'EIO' });
    world.runUntil(9_000);
    expect(all()).toEqual(sound);
  });

  it('does not affect observers', () => {
    for (const place of Object.keys(reads)) {
      const world = holding([{ ...fault, [place]: '' }], write);
      world.runUntil(6_000);
      const durable = world.view.durableDiskOf(0);
      expect([durable.readCell('term'), durable.getRecord('wal', 1), durable.readFile('data', 0, 600)!.length]).toEqual(
        [1, 'a', 600],
      );
      expect(Object.values(reads).map((read) => read(world.view.diskOf(0)))).toEqual([1, 'a', 600]);
    }
  });

  it('can be read again after it is rewritten', () => {
    const world = holding([fault], (disk) => disk.cell('term').write(1));
    world.runUntil(6_000);
    hostOf(world, 0).disk.cell('term').write(2);
    expect(asProgram(world, (disk) => disk.cell('term').read())).toBe(2);
  });

  it('affects only one sector of a file', () => {
    const world = holding([{ ...fault, filePrefix: '' }], (disk) => disk.file('data').write(0, new Uint8Array(1_536)));
    world.runUntil(6_000);
    const sectors = [0, 512, 1_024].map((offset) =>
      asProgram(world, (disk) => disk.file('data').read(offset, 512).length),
    );
    expect(sectors.toSorted()).toEqual([512, 512, 'EIO']);
  });

  it('records when there is no data to damage', () => {
    const world = worldWith([fault]);
    world.runUntil(6_000);
    expect(world.results.tally.coverage.get('fault/bit-rot-found-nothing')).toBe(1);
  });
});

describe('rolling a disk back', () => {
  it('restores the data that was durable when the fault started', () => {
    const world = holding(
      [
        { kind: 'rollback-disk', at: 5_000, until: 20_000, nodes: [0] },
        { kind: 'crash', at: 19_000, until: 21_000, nodes: [0] },
      ],
      (disk) => {
        threeRecords(disk, 'wal');
        disk.file('data').write(0, Uint8Array.from([1, 2]));
      },
    );
    world.runUntil(6_000);
    const { disk } = hostOf(world, 0);
    disk.log('wal').truncateFrom(2);
    disk.log('wal').append('later');
    disk.cell('new').write('later');
    disk.file('data').write(0, Uint8Array.from([9]));
    disk.sync();
    world.runUntil(18_000);
    expect([world.view.durableDiskOf(0).getRecord('wal', 2), disk.cell('new').read()]).toEqual(['later', 'later']);
    world.runUntil(22_000);
    expect([1, 2, 3].map((index) => disk.log('wal').get(index))).toEqual(['a', 'b', 'c']);
    expect([disk.cellNames(), [...disk.file('data').read(0, 9)]]).toEqual([[], [1, 2]]);
    expect(world.results.tally.coverage.get('effect/rollback-disk')).toBe(1);
  });
});

describe('misdirected writes', () => {
  const fault = { kind: 'misdirected-write', at: 5_000, until: 9_000, nodes: [0], ppm: 1_000_000 };

  it('leave two log records unreadable: the missing one and the overwritten one', () => {
    const world = holding([fault], (disk) => threeRecords(disk, 'wal'));
    world.runUntil(5_000);
    hostOf(world, 0).disk.log('wal').append('d');
    hostOf(world, 0).disk.sync();
    world.runUntil(7_000);
    const read = (): unknown[] => [1, 2, 3, 4].map((index) => asProgram(world, (disk) => disk.log('wal').get(index)));
    expect(read().filter((one) => one === 'ECORRUPT')).toHaveLength(2);
    expect(read()[3]).toBe('ECORRUPT');
    world.runUntil(9_000);
    expect(read()).toEqual(['a', 'b', 'c', 'd']);
  });

  it('overwrite another sector of a file, and leave the old bytes in place', () => {
    const world = holding([fault], (disk) => disk.file('data').write(0, new Uint8Array(1_024)));
    world.runUntil(5_000);
    const { disk } = hostOf(world, 0);
    disk.file('data').write(10, Uint8Array.from([7, 7]));
    disk.sync();
    world.runUntil(7_000);
    const sevens = (): number[] =>
      [...disk.file('data').read(0, 1_024)].flatMap((byte, at) => (byte === 7 ? [at] : []));
    expect(sevens()).toEqual([522, 523]);
    world.runUntil(9_000);
    expect(sevens()).toEqual([10, 11]);
  });
});

it('this file tests every kind of disk fault', () => {
  const shown = [...Object.keys(demonstrations), 'bit-rot', 'wipe-disk', 'rollback-disk'];
  const kinds = FAULT_DEFINITIONS.filter(({ family }) => family === 'disks').map(({ kind }) => kind);
  expect(shown.toSorted()).toEqual(kinds.toSorted());
});
