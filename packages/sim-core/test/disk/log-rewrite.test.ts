import { describe, expect, it } from 'vitest';
import { SURVIVORS, type DiskError, type Fault } from '../../src/index.ts';
import { loadWorld, saveWorld, WorldSource } from '../../src/internal.ts';
import type { SimDisk } from '../../src/disk/sim-disk.ts';
import { diskOfItsOwn, syncNow } from '../support/disk-of-its-own.ts';
import { hostOf, inbox, scenarioOf, worldOf } from '../support/inbox-worlds.ts';

const records = (disk: SimDisk): unknown[] => {
  const log = disk.log('wal');
  return Array.from({ length: log.lastIndex - log.firstIndex + 1 }, (_, i) => {
    try {
      return log.get(log.firstIndex + i);
    } catch (error) {
      return (error as DiskError).code;
    }
  });
};

const rewriteAll = (disk: SimDisk): void => {
  const log = disk.log('wal');
  for (let index = log.firstIndex; index <= log.lastIndex; index += 1) log.rewrite(index);
};

/** The first sync fails, and the cache keeps the lost writes. */
const FAILS: Fault = { kind: 'sync-fails', at: 0, until: 1_500, nodes: [0] };
const tolerant = { ...inbox(), onSyncFailed: () => {} };

function afterFailedSync(): SimDisk {
  const world = worldOf({ programs: [tolerant], faults: [FAILS] });
  const { disk } = world.nodes[0]!;
  for (const record of ['a', 'b']) disk.log('wal').append(record);
  disk.sync();
  world.runUntil(2_000);
  // From here on, reads count as coming from a program.
  world.isInHandler = true;
  return disk;
}

describe('rewriting a record', () => {
  it('recovers data that a failed sync lost', () => {
    const disk = afterFailedSync();
    rewriteAll(disk);
    syncNow(disk);
    disk.losePower();
    expect(records(disk)).toEqual(['a', 'b']);
  });

  it('restores each record at its index, even if an earlier record stays lost', () => {
    const disk = afterFailedSync();
    disk.log('wal').rewrite(2);
    disk.log('wal').append('c');
    syncNow(disk);
    disk.losePower();
    expect(records(disk)).toEqual(['ETORN', 'b', 'c']);
  });

  it('leaves an earlier lost record unreadable after a disk rollback', () => {
    const disk = afterFailedSync();
    disk.log('wal').rewrite(2);
    syncNow(disk);
    disk.takeImage('backup');
    disk.rollBack('backup');
    expect(records(disk)).toEqual(['ETORN', 'b']);
  });

  it('does not harm a durable record if a power loss interrupts it', () => {
    for (const survives of SURVIVORS) {
      for (let seed = 0; seed < 40; seed += 1) {
        const { disk } = diskOfItsOwn(`rewrite ${seed}`);
        for (const record of ['a', 'b', 'c']) disk.log('wal').append(record);
        syncNow(disk);
        rewriteAll(disk);
        disk.losePower(survives);
        expect(records(disk)).toEqual(['a', 'b', 'c']);
      }
    }
  });

  it('can be torn if the record was not durable', () => {
    const seen = new Set<string>();
    for (let seed = 0; seed < 40; seed += 1) {
      const { disk } = diskOfItsOwn(`torn ${seed}`);
      disk.log('wal').append('a');
      rewriteAll(disk);
      disk.losePower('unordered');
      seen.add(JSON.stringify(records(disk)));
    }
    // Either the first write is torn or lost, or it is complete and the second write does not matter.
    expect([...seen].toSorted()).toEqual(['["ETORN"]', '["a"]', '[]']);
  });

  it('stays ordered relative to truncations and compactions', () => {
    const { disk } = diskOfItsOwn('order');
    const log = disk.log('wal');
    for (const record of ['a', 'b', 'c', 'd']) log.append(record);
    syncNow(disk);
    log.rewrite(4);
    log.rewrite(1);
    log.truncateFrom(4);
    log.compactTo(2);
    log.rewrite(3);
    syncNow(disk);
    disk.losePower();
    expect([log.firstIndex, log.lastIndex, records(disk)]).toEqual([2, 3, ['b', 'c']]);
  });

  it('throws if the record is missing or unreadable, or if the write fails', () => {
    const { disk } = diskOfItsOwn('refused');
    disk.log('wal').append('a');
    syncNow(disk);
    expect(() => disk.log('wal').rewrite(2)).toThrow("log 'wal' has no record 2; expected 1 to 1");
    disk.addConditions().errors.write.push({ ppm: 1_000_000, prefix: '' });
    expect(() => disk.log('wal').rewrite(1)).toThrow("EIO on write of log 'wal'");
    expect(disk.isClean).toBe(true);
  });

  it('is saved in checkpoints', () => {
    const source = new WorldSource(scenarioOf({ programs: [tolerant], faults: [FAILS] }), '1', {});
    const first = source.create();
    first.bootAll();
    hostOf(first, 0).disk.log('wal').append('a');
    hostOf(first, 0).disk.sync();
    first.runUntil(2_000);
    hostOf(first, 0).disk.log('wal').rewrite(1);
    hostOf(first, 0).disk.sync();
    const restored = source.create();
    loadWorld(restored, saveWorld(first));
    restored.runUntil(10_000);
    expect(restored.view.durableDiskOf(0).getRecord('wal', 1)).toBe('a');
  });
});
