import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { SLOW } from '../../../../testing/test-kit.ts';
import type { Disk } from '../../src/index.ts';
import type { SimDisk } from '../../src/disk/sim-disk.ts';
import { diskOfItsOwn } from '../support/disk-of-its-own.ts';
import { DiskModel, type Image, type Write } from '../support/disk-model.ts';

function issue(disk: Disk, write: Write): void {
  if (write.kind === 'append') disk.log(write.log).append(write.value);
  else if (write.kind === 'truncate') disk.log(write.log).truncateFrom(write.index);
  else if (write.kind === 'compact') disk.log(write.log).compactTo(write.index);
  else if (write.kind === 'write') disk.cell(write.cell).write(write.value);
  else disk.cell(write.cell).remove();
}

const LOGS = ['wal', 'index'];
const CELLS = ['term', 'vote', 'snapshot'];

function expectCached(disk: SimDisk, image: Image): void {
  for (const name of LOGS) {
    const { first, records } = image.logs.get(name) ?? { first: 1, records: [] };
    const log = disk.log(name);
    expect([log.firstIndex, log.lastIndex]).toEqual([first, first + records.length - 1]);
    expect(records.map((_, i) => log.get(first + i))).toEqual(records);
  }
  for (const name of CELLS) expect(disk.cell(name).read()).toBe(image.cells.get(name));
  expect(disk.cellNames().toSorted()).toEqual([...image.cells.keys()].toSorted());
}

function expectDurable(disk: SimDisk, image: Image): void {
  for (const name of LOGS) {
    const { first, records } = image.logs.get(name) ?? { first: 1, records: [] };
    const { durable } = disk;
    expect([durable.logFirstIndex(name), durable.logLastIndex(name)]).toEqual([first, first + records.length - 1]);
    expect(records.map((_, i) => durable.getRecord(name, first + i))).toEqual(records);
  }
  for (const name of CELLS) expect(disk.durable.readCell(name)).toBe(image.cells.get(name));
  expect(disk.durable.cellNames().toSorted()).toEqual([...image.cells.keys()].toSorted());
}

const log = fc.constantFrom(...LOGS);
const cell = fc.constantFrom(...CELLS);
const write: fc.Arbitrary<Write> = fc.oneof(
  { weight: 4, arbitrary: fc.record({ kind: fc.constant('append' as const), log, value: fc.nat(999) }) },
  {
    weight: 1,
    arbitrary: fc.record({ kind: fc.constant('truncate' as const), log, index: fc.integer({ min: 1, max: 12 }) }),
  },
  {
    weight: 1,
    arbitrary: fc.record({ kind: fc.constant('compact' as const), log, index: fc.integer({ min: 1, max: 12 }) }),
  },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant('write' as const), cell, value: fc.nat(999) }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('remove' as const), cell }) },
);
const action = fc.oneof(
  { weight: 8, arbitrary: write },
  { weight: 3, arbitrary: fc.constantFrom('sync' as const, 'end sync' as const) },
  { weight: 1, arbitrary: fc.constantFrom('lose power' as const, 'save and load' as const) },
);

describe('a disk', () => {
  it('behaves like a list of writes whose synced prefix is durable', SLOW, async () => {
    await fc.assert(
      fc.property(fc.array(action, { maxLength: 60, size: 'max' }), (actions) => {
        let { disk } = diskOfItsOwn();
        const model = new DiskModel();
        for (const each of actions) {
          if (each === 'sync') {
            disk.sync();
            model.sync();
          } else if (each === 'end sync') {
            if (model.isSyncing) disk.endSync();
            model.endSync();
          } else if (each === 'lose power') {
            disk.losePower();
            model.losePower();
          } else if (each === 'save and load') {
            const saved = structuredClone(disk.save());
            ({ disk } = diskOfItsOwn());
            disk.load(saved);
          } else {
            // Truncating below the first index throws, which is tested separately.
            if (each.kind === 'truncate' && each.index < disk.log(each.log).firstIndex) continue;
            issue(disk, each);
            model.write(each);
          }
          expectCached(disk, model.cached);
          expectDurable(disk, model.durable);
          expect(disk.writtenCount - disk.durableCount).toBe(model.unsyncedWrites);
          expect(disk.save().syncCovers >= 0).toBe(model.isSyncing);
          expect(disk.isClean).toBe(model.unsyncedWrites === 0);
        }
      }),
      { numRuns: 100, seed: 1 },
    );
  });

  it('runs one sync at a time and covers later writes with the next one', () => {
    const { disk, delays } = diskOfItsOwn();
    disk.log('wal').append('a');
    disk.sync();
    disk.log('wal').append('b');
    disk.sync();
    disk.log('wal').append('c');
    disk.sync();
    expect(delays).toHaveLength(1);
    disk.endSync();
    expect(disk.durable.logLastIndex('wal')).toBe(1);
    expect(delays).toHaveLength(2);
    disk.endSync();
    expect(disk.durable.logLastIndex('wal')).toBe(3);
    expect(delays).toHaveLength(2);
  });

  it('excludes writes made after a sync starts from that sync', () => {
    const { disk } = diskOfItsOwn();
    disk.cell('term').write(1);
    disk.sync();
    disk.cell('term').write(2);
    disk.endSync();
    expect([disk.cell('term').read(), disk.durable.readCell('term')]).toEqual([2, 1]);
    disk.losePower();
    expect(disk.cell('term').read()).toBe(1);
  });

  it('does not sync if all writes are durable', () => {
    const { disk, delays } = diskOfItsOwn();
    disk.sync();
    disk.cell('term').write(1);
    disk.sync();
    disk.endSync();
    disk.sync();
    expect(delays).toHaveLength(1);
  });

  it('takes the configured time to sync, plus any slow-disk delay', () => {
    const { disk, delays } = diskOfItsOwn();
    const syncOnce = (): void => {
      disk.cell('term').write(1);
      disk.sync();
      disk.endSync();
    };
    for (let i = 0; i < 2_000; i += 1) syncOnce();
    expect([Math.min(...delays), Math.max(...delays)]).toEqual([100, 300]);
    disk.extraSyncMicros = 10_000;
    syncOnce();
    expect(delays.at(-1)).toBeGreaterThanOrEqual(10_100);
  });

  it('handles thousands of unsynced writes', () => {
    const { disk } = diskOfItsOwn();
    for (let round = 1; round <= 3; round += 1) {
      for (let i = 0; i < 1_500; i += 1) disk.log('wal').append(i);
      disk.sync();
      disk.log('wal').append('next round');
      disk.endSync();
      expect(disk.durable.logLastIndex('wal')).toBe(round * 1_501 - 1);
    }
  });

  it('lists cells in the order of their first write', () => {
    const { disk } = diskOfItsOwn();
    expect(disk.cell('c').read()).toBeUndefined();
    for (const name of ['b', 'a', 'c']) disk.cell(name).write(name);
    expect(disk.cellNames()).toEqual(['b', 'a', 'c']);
    disk.cell('b').remove();
    disk.cell('b').write('again');
    expect(disk.cellNames()).toEqual(['a', 'c', 'b']);
  });

  it('is empty after a wipe, and the sync in progress still succeeds', () => {
    const { disk, delays } = diskOfItsOwn();
    disk.log('wal').append('a');
    disk.cell('term').write(1);
    disk.sync();
    disk.log('wal').append('b');
    disk.wipe();
    expect([disk.log('wal').lastIndex, disk.cellNames(), disk.isClean]).toEqual([0, [], true]);
    disk.log('wal').append('c');
    disk.sync();
    expect(delays).toHaveLength(1);
    disk.endSync();
    expect(disk.durable.logLastIndex('wal')).toBe(0);
    expect(delays).toHaveLength(2);
    disk.endSync();
    expect(disk.durable.getRecord('wal', 1)).toBe('c');
  });
});

describe('a log', () => {
  it('is initially empty and starts at index 1', () => {
    const { disk } = diskOfItsOwn();
    const wal = disk.log('wal');
    expect([wal.firstIndex, wal.lastIndex]).toEqual([1, 0]);
    expect(wal.append('a')).toBe(1);
    expect(wal.append('b')).toBe(2);
  });

  it('continues at the index to which it was compacted, even beyond its end', () => {
    const wal = diskOfItsOwn().disk.log('wal');
    wal.append('a');
    wal.compactTo(10);
    expect([wal.firstIndex, wal.lastIndex]).toEqual([10, 9]);
    expect(wal.append('j')).toBe(10);
    expect(wal.get(10)).toBe('j');
  });

  it('reports the valid range if a record does not exist', () => {
    const wal = diskOfItsOwn().disk.log('wal');
    for (const record of ['a', 'b', 'c']) wal.append(record);
    wal.compactTo(2);
    for (const index of [1, 4, 0, -1, NaN]) {
      expect(() => wal.get(index)).toThrow(`log 'wal' has no record ${index}; expected 2 to 3`);
    }
  });

  it('rejects truncation below its first index and ignores truncation past its end', () => {
    const wal = diskOfItsOwn().disk.log('wal');
    for (const record of ['a', 'b', 'c']) wal.append(record);
    wal.compactTo(3);
    expect(() => wal.truncateFrom(2)).toThrow("log 'wal' starts at 3; cannot truncate from 2");
    wal.truncateFrom(4);
    expect(wal.lastIndex).toBe(3);
    wal.truncateFrom(3);
    expect([wal.firstIndex, wal.lastIndex]).toEqual([3, 2]);
  });
});

describe('damage to a cell', () => {
  const ROTTEN = { label: 'bit-rot', value: 'rotten', code: null };

  /** A cell with the cached value 'new' and the durable value 'old'. */
  function halfWritten(): { disk: SimDisk; term: ReturnType<SimDisk['cellsWithPrefix']>[number] } {
    const { disk } = diskOfItsOwn();
    disk.cell('term').write('old');
    disk.sync();
    disk.endSync();
    disk.cell('term').write('new');
    return { disk, term: disk.cellsWithPrefix('term')[0] as ReturnType<SimDisk['cellsWithPrefix']>[number] };
  }

  it('affects all reads until the cell is rewritten, even after a power loss', () => {
    const { disk, term } = halfWritten();
    disk.sync();
    disk.endSync();
    term.damage(ROTTEN);
    expect([term.read(), disk.durable.readCell('term')]).toEqual(['rotten', 'rotten']);
    disk.losePower();
    expect(term.read()).toBe('rotten');
    term.write('mended');
    disk.sync();
    disk.endSync();
    expect([term.read(), disk.durable.readCell('term')]).toEqual(['mended', 'mended']);
  });

  it('affects only the newest value, not an older durable one', () => {
    const { disk, term } = halfWritten();
    term.damage(ROTTEN);
    expect([term.read(), disk.durable.readCell('term')]).toEqual(['rotten', 'old']);
    disk.losePower();
    expect(term.read()).toBe('old');
  });

  it('becomes durable with the damaged value', () => {
    const { disk, term } = halfWritten();
    term.damage(ROTTEN);
    disk.sync();
    disk.endSync();
    disk.losePower();
    expect(term.read()).toBe('rotten');
  });

  it('reappears if a power loss discards the rewrite', () => {
    const { disk, term } = halfWritten();
    disk.losePower();
    term.damage(ROTTEN);
    term.write('rewritten');
    expect([term.read(), disk.durable.readCell('term')]).toEqual(['rewritten', 'rotten']);
    disk.losePower();
    expect(term.read()).toBe('rotten');
  });
});

it('rejects disk options with a negative delay', () => {
  expect(() => diskOfItsOwn('latency', { readDelay: { kind: 'constant', micros: -1 } })).toThrow(
    'disk.readDelay.micros is -1; expected microseconds, an integer >= 0',
  );
  expect(() => diskOfItsOwn('latency', { restartMicros: -1 })).toThrow(
    'disk.restartMicros is -1; expected microseconds, an integer >= 0',
  );
});
