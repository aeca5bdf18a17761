import { describe, expect, it } from 'vitest';
import { SURVIVORS, type DiskError, type Survivors } from '../../src/index.ts';
import type { SimDisk } from '../../src/disk/sim-disk.ts';
import { worldOf } from '../support/inbox-worlds.ts';
import { diskOfItsOwn, syncNow } from '../support/disk-of-its-own.ts';

/** Returns the distinct results of reads after a power loss, over many seeds. */
function outcomes(
  survives: Survivors,
  write: (disk: SimDisk) => void,
  read: (disk: SimDisk) => unknown,
  seeds = 200,
): unknown[] {
  const seen = new Map<string, unknown>();
  for (let seed = 0; seed < seeds; seed += 1) {
    const { disk } = diskOfItsOwn(String(seed));
    write(disk);
    disk.losePower(survives);
    const result = read(disk);
    seen.set(JSON.stringify(result), result);
  }
  return [...seen.keys()].toSorted().map((key) => seen.get(key));
}

function readLog(disk: SimDisk, name = 'wal'): unknown[] {
  const log = disk.log(name);
  return Array.from({ length: log.lastIndex - log.firstIndex + 1 }, (_, i) => {
    try {
      return log.get(log.firstIndex + i);
    } catch (error) {
      return (error as DiskError).code;
    }
  });
}

const abc = (disk: SimDisk): void => {
  for (const record of ['a', 'b', 'c']) disk.log('wal').append(record);
};

describe('a power loss', () => {
  it('discards all unsynced writes, unless it says otherwise', () => {
    expect(outcomes('nothing', abc, readLog)).toEqual([[]]);
  });

  it('keeps nothing after a barrier if a write before it is lost', () => {
    const write = (disk: SimDisk): void => {
      disk.cell('a').write(1);
      disk.cell('b').write(1);
      disk.barrier();
      disk.cell('c').write(1);
    };
    const seen = outcomes('unordered', write, (disk) => disk.cellNames().join(''));
    expect(seen).toEqual(['', 'a', 'ab', 'abc', 'b']);
  });

  it("with unordered keeps each log's records in order, and may tear the last one", () => {
    const seen = outcomes('unordered', abc, (disk) => readLog(disk).join(), 200);
    expect(seen).toEqual(['', 'ETORN', 'a', 'a,ETORN', 'a,b', 'a,b,ETORN', 'a,b,c']);
  });

  it('with unordered can keep a write to a log without an earlier one to a cell', () => {
    const write = (disk: SimDisk): void => {
      disk.cell('snapshot').write('a');
      disk.log('wal').append('b');
    };
    const read = (disk: SimDisk): string => [disk.cell('snapshot').read(), ...readLog(disk)].join('');
    expect(outcomes('unordered', write, read)).toContain('b');
  });

  it("with metadata can keep a new file name but lose the file's data", () => {
    const write = (disk: SimDisk): void => {
      disk.file('data').write(0, new Uint8Array(3));
      disk.cell('names').write('data');
    };
    const read = (disk: SimDisk): unknown => [disk.cell('names').read(), disk.file('data').length];
    expect(outcomes('metadata', write, read)).toContainEqual(['data', 0]);
  });

  it('with unordered restores truncated records only if nothing was appended in their place', () => {
    const write = (disk: SimDisk): void => {
      abc(disk);
      syncNow(disk);
      disk.log('wal').truncateFrom(2);
      disk.log('wal').append('x');
    };
    expect(outcomes('unordered', write, readLog)).toEqual([['a', 'ETORN'], ['a', 'b', 'c'], ['a', 'x'], ['a']]);
  });

  it('leaves a cell with its old or new value', () => {
    const write = (disk: SimDisk): void => {
      disk.cell('term').write('old');
      syncNow(disk);
      disk.cell('term').write('new');
    };
    expect(outcomes('unordered', write, (disk) => disk.cell('term').read())).toEqual(['new', 'old']);
  });

  it('tears a file write into sectors that are either new or old', () => {
    const fates = new Set<string>();
    for (let seed = 0; seed < 60; seed += 1) {
      const { disk } = diskOfItsOwn(String(seed));
      disk.file('data').write(0, new Uint8Array(2_048).fill(1));
      syncNow(disk);
      // Starts in the middle of the first sector.
      disk.file('data').write(256, new Uint8Array(1_792).fill(2));
      disk.losePower('subset');
      const bytes = disk.file('data').read(0, 2_048);
      expect(bytes).toHaveLength(2_048);
      expect(bytes.subarray(0, 256).every((byte) => byte === 1)).toBe(true);
      for (const [from, to] of [
        [256, 512],
        [512, 1_024],
        [1_024, 1_536],
        [1_536, 2_048],
      ] as const) {
        const sector = bytes.subarray(from, to);
        if (sector.every((byte) => byte === 2)) fates.add('new');
        else if (sector.every((byte) => byte === 1)) fates.add('old');
        else fates.add('noise');
      }
    }
    expect([...fates].toSorted()).toEqual(['new', 'old']);
  });

  /** Leaves out the zeros in which a file that grew may end. */
  const readText = (disk: SimDisk): string => Buffer.from(disk.file('data').read(0, 9)).toString().replace(/\0+$/, '');

  it('never keeps a write without the earlier writes to its sector', () => {
    const write = (disk: SimDisk): void => {
      for (const [offset, text] of ['a', 'b', 'c'].entries()) disk.file('data').write(offset, Buffer.from(text));
    };
    expect(outcomes('subset', write, readText)).toEqual(['', 'a', 'ab', 'abc']);
  });

  it("never mixes a file's old data with data written after the file was emptied", () => {
    const write = (disk: SimDisk): void => {
      disk.file('data').write(0, Buffer.from('old data'));
      syncNow(disk);
      disk.file('data').truncate(0);
      disk.file('data').write(0, Buffer.from('new'));
    };
    expect(outcomes('subset', write, readText)).toEqual(['', 'new', 'old data']);
  });

  it('discards writes that a sync falsely reported as durable, unless a later sync saved them', () => {
    const { disk } = diskOfItsOwn();
    disk.addConditions().syncLies.push(1_000_000);
    disk.log('wal').append('a');
    expect([syncNow(disk), disk.isClean, disk.durable.logLastIndex('wal')]).toEqual([true, true, 0]);
    disk.restore();
    disk.log('wal').append('b');
    syncNow(disk);
    expect(disk.durable.logLastIndex('wal')).toBe(2);
    disk.addConditions().syncLies.push(1_000_000);
    disk.log('wal').append('c');
    syncNow(disk);
    disk.losePower();
    expect(readLog(disk)).toEqual(['a', 'b']);
  });
});

describe('what survives a power loss', () => {
  /** Each letter stands for one sector, and a dot for a sector of zeros. */
  const writeSectors = (disk: SimDisk, sector: number, letters: string, name = 'data'): void => {
    const text = letters.replace(/./g, (letter) => letter.repeat(512));
    disk.file(name).write(512 * sector, Buffer.from(text));
  };
  const readSectors = (disk: SimDisk, name = 'data'): string => {
    const text = Buffer.from(disk.file(name).read(0, 4_096)).toString();
    return text.replaceAll('\0', '.').replace(/(.)\1{511}/g, '$1');
  };

  it.each<[Survivors, string[]]>([
    ['nothing', ['o']],
    ['everything', ['XYZ']],
    ['prefix', ['X', 'XY', 'o']],
    ['metadata', ['o', 'o..']],
    ['subset', ['X', 'X..', 'X.Z', 'XY', 'XY.', 'XYZ', 'o', 'o.', 'o..', 'o.Z', 'oY', 'oY.', 'oYZ']],
  ])('with %s, a file holds one of %j', (survives, expected) => {
    const write = (disk: SimDisk): void => {
      writeSectors(disk, 0, 'o');
      syncNow(disk);
      writeSectors(disk, 0, 'XY');
      writeSectors(disk, 2, 'Z');
    };
    expect(outcomes(survives, write, readSectors, 2_000)).toEqual(expected);
  });

  it.each(SURVIVORS.filter((survives) => survives !== 'unordered'))(
    'with %s, log records and cells stay whole and in order',
    (survives) => {
      const write = (disk: SimDisk): void => {
        disk.log('wal').append('a');
        disk.cell('term').write('b');
        disk.log('index').append('c');
      };
      const read = (disk: SimDisk): string =>
        [...readLog(disk), disk.cell('term').read(), ...readLog(disk, 'index')].join('');
      expect(['', 'a', 'ab', 'abc']).toEqual(expect.arrayContaining(outcomes(survives, write, read)));
    },
  );

  it.each<[Survivors, string[]]>([
    ['metadata', ['-/', 'X/', 'X/.']],
    ['subset', ['-/', 'X/', 'X/.', 'X/Y']],
  ])('with %s, nothing after a barrier survives without all the writes before it', (survives, expected) => {
    const write = (disk: SimDisk): void => {
      writeSectors(disk, 0, '-');
      syncNow(disk);
      writeSectors(disk, 0, 'X');
      disk.barrier();
      writeSectors(disk, 0, 'Y', 'index');
    };
    const read = (disk: SimDisk): string => `${readSectors(disk)}/${readSectors(disk, 'index')}`;
    expect(outcomes(survives, write, read)).toEqual(expected);
  });

  it('with subset, data that was written after a truncation never appears among the truncated data', () => {
    const write = (disk: SimDisk): void => {
      writeSectors(disk, 0, 'ooo');
      syncNow(disk);
      disk.file('data').truncate(512);
      writeSectors(disk, 1, 'X');
    };
    expect(outcomes('subset', write, readSectors)).toEqual(['o', 'o.', 'oX', 'ooo']);
  });
});

describe('killing a process', () => {
  it('keeps its writes readable but not durable, until the next process syncs', () => {
    const { disk } = diskOfItsOwn();
    abc(disk);
    disk.killProcess();
    expect([readLog(disk), disk.isClean, disk.durable.logLastIndex('wal')]).toEqual([['a', 'b', 'c'], false, 0]);
    syncNow(disk);
    expect(disk.durable.logLastIndex('wal')).toBe(3);
  });

  it('completes the sync in progress, but not the next one', () => {
    const { disk, delays } = diskOfItsOwn();
    disk.log('wal').append('a');
    disk.sync();
    disk.log('wal').append('b');
    disk.sync();
    disk.killProcess();
    disk.endSync();
    expect([disk.durable.logLastIndex('wal'), delays.length]).toEqual([1, 1]);
  });

  it('does not protect unsynced writes from a later power loss', () => {
    const { disk } = diskOfItsOwn();
    abc(disk);
    disk.killProcess();
    disk.losePower();
    expect(readLog(disk)).toEqual([]);
  });
});

describe('a stalled disk', () => {
  const write = (world: ReturnType<typeof worldOf>): void => {
    world.nodes[0]!.disk.cell('term').write(1);
    world.nodes[0]!.disk.sync();
  };
  const durableAt = (faults: readonly object[], writeAt: number): number => {
    const world = worldOf({ faults: faults as never });
    world.runUntil(writeAt);
    write(world);
    while (world.view.durableDiskOf(0).readCell('term') !== 1) world.runUntil(world.nowMicros + 1);
    return world.nowMicros;
  };
  const stall = { kind: 'stalled-disk', nodes: [0] };

  // Syncs take 1,000 microseconds.
  it('delays a sync in progress by the length of the stall', () => {
    expect(durableAt([{ ...stall, at: 400, until: 3_400 }], 0)).toBe(4_000);
    expect(durableAt([{ ...stall, at: 400, until: 600 }], 0)).toBe(1_200);
    expect(
      durableAt(
        [
          { ...stall, at: 400, until: 600 },
          { ...stall, at: 800, until: 900 },
        ],
        0,
      ),
    ).toBe(1_300);
    expect(
      durableAt(
        [
          { ...stall, at: 400, until: 700 },
          { ...stall, at: 500, until: 900 },
        ],
        0,
      ),
    ).toBe(1_500);
  });

  it('starts a new sync when the stall ends', () => {
    expect(durableAt([{ ...stall, at: 400, until: 3_400 }], 1_000)).toBe(4_400);
  });

  it('combined with another stall delays a sync until both faults end', () => {
    const faults = [
      { ...stall, at: 100, until: 3_000 },
      { ...stall, at: 200, until: 5_000 },
    ];
    expect(durableAt(faults, 1_000)).toBe(6_000);
  });

  it('loses the sync in a power loss', () => {
    const world = worldOf({
      faults: [{ ...stall, at: 400, until: 3_400 } as never, { kind: 'crash', at: 500, until: 600, nodes: [0] }],
    });
    world.runUntil(10);
    write(world);
    world.runUntil(9_000);
    expect([world.view.durableDiskOf(0).readCell('term'), world.nodes[0]!.disk.save().syncCovers >= 0]).toEqual([
      undefined,
      false,
    ]);
  });
});
