/** Recovery of the real disk and clock after crashes and damage. */
import fs from 'node:fs';
import path from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { RealDisk } from '../src/disk/real-disk.ts';
import { openMonotonicClock } from '../src/monotonic-clock.ts';
import { contentsOf, runStep, type DiskStep } from './disk-steps.ts';
import { durable, openDisk, temporaryDirectory, until } from './fixtures.ts';

afterEach(() => void vi.restoreAllMocks());

const STEPS: readonly DiskStep[] = [
  ['append', 'a', 0, 'first'],
  ['writeCell', 'a', 1, 'old'],
  ['append', 'a', 0, 'second'],
  ['truncateFrom', 'a', 2, ''],
  ['writeCell', 'a', 2, 'new'],
  ['compactTo', 'a', 5, ''],
];

const firstSegment = (directory: string): string => path.join(directory, 'journal', '0'.repeat(16));

function damage(directory: string, text: string): void {
  const bytes = fs.readFileSync(firstSegment(directory));
  bytes[bytes.indexOf(text)]! ^= 1;
  fs.writeFileSync(firstSegment(directory), bytes);
}

function failAsFull(): never {
  throw Object.assign(new Error('full'), { code: 'ENOSPC', syscall: 'write' });
}

function fillUpDuringNextWrite(): void {
  vi.spyOn(fs, 'writevSync')
    .mockImplementationOnce((file, [part], position) => fs.writeSync(file, part!, 0, 2, position))
    .mockImplementationOnce(failAsFull);
}

test.each<[string, (bytes: Buffer, at: number) => Uint8Array]>([
  ['ends', (bytes, at) => bytes.subarray(0, at)],
  ['is wrong', (bytes, at) => bytes.with(at, bytes[at]! ^ 0x55)],
])('if the unsynced journal %s at any byte, earlier writes survive and new ones work', async (_, tear) => {
  vi.spyOn(fs, 'fdatasyncSync').mockReturnValue();
  const directory = temporaryDirectory();
  let disk = openDisk(directory);
  const states = [{ end: 0, contents: contentsOf(disk) }];
  for (const step of STEPS) {
    runStep(disk, step);
    states.push({ end: disk.position, contents: contentsOf(disk) });
  }
  await disk.close();
  const whole = fs.readFileSync(firstSegment(directory));
  for (let at = 0; at < whole.length; at += 1) {
    fs.rmSync(path.join(directory, 'journal', 'synced'));
    fs.rmSync(firstSegment(directory));
    fs.writeFileSync(firstSegment(directory), tear(whole, at));
    disk = openDisk(directory);
    expect(contentsOf(disk)).toEqual(states.findLast(({ end }) => end <= at)!.contents);
    runStep(disk, STEPS[0]!);
    const continued = contentsOf(disk);
    await disk.close();
    disk = openDisk(directory);
    expect(contentsOf(disk)).toEqual(continued);
    await disk.close();
  }
});

test('damage to synced data is reported, not mistaken for a torn write', async () => {
  const directory = temporaryDirectory();
  let disk = openDisk(directory);
  for (const record of ['first', 'second']) disk.log('a').append(record);
  await durable(disk);
  await disk.close();
  damage(directory, 'first');
  disk = openDisk(directory);
  expect(() => disk.log('a').get(1)).toThrow("ECORRUPT on read of log 'a', record 1");
  expect(disk.log('a').get(2)).toBe('second');
  await disk.close();
  damage(directory, 'record');
  expect(() => openDisk(directory)).toThrow('is corrupt at byte 0');
});

test('writes survive a restart after garbage collection has moved a corrupt value', async () => {
  const directory = temporaryDirectory();
  let disk = openDisk(directory, 300);
  disk.cell('a').write('damaged');
  disk.log('a').append('x'.repeat(700));
  await durable(disk);
  await disk.close();
  damage(directory, 'damaged');
  disk = openDisk(directory, 300);
  disk.log('a').compactTo(2);
  const beforeCollection = disk.position;
  await durable(disk);
  expect(disk.position).toBeGreaterThan(beforeCollection);
  disk.log('a').append('later');
  disk.barrier();
  await disk.close();
  disk = openDisk(directory, 300);
  expect(disk.log('a').get(2)).toBe('later');
  expect(() => disk.cell('a').read()).toThrow("ECORRUPT on read of cell 'a'");
  await disk.close();
});

test('a group of writes waits for one sync of each file and directory that it changes', async () => {
  const directory = temporaryDirectory();
  const disk = openDisk(directory);
  const syncs: { inode: number; end: () => void }[] = [];
  vi.spyOn(fs, 'fdatasync').mockImplementation(
    (file, done) => void syncs.push({ inode: fs.fstatSync(file).ino, end: () => done(null) }),
  );
  let released = 0;
  for (let i = 0; i < 100; i += 1) {
    disk.log('a').append(i);
    disk.file('f').write(i, Uint8Array.of(i));
    disk.whenDurable(() => (released += 1));
  }
  await until(() => syncs.length > 0);
  const changed = ['journal', firstSegment('.'), 'files', 'files/000000000001-f'];
  expect(syncs.map(({ inode }) => inode).sort()).toEqual(
    changed.map((name) => fs.statSync(path.join(directory, name)).ino).sort(),
  );
  disk.cell('late').write(1);
  disk.whenDurable(() => (released += 1));
  for (const { end } of syncs.splice(0)) {
    await new Promise(setImmediate);
    expect(released).toBe(0);
    end();
  }
  await until(() => syncs.length > 0);
  expect(released).toBe(100);
});

test('a failed sync stops the disk without reporting anything as durable', async () => {
  vi.spyOn(fs, 'fdatasync').mockImplementation((_, done) => done(new Error('EIO')));
  let isReleased = false;
  const error = await new Promise((onFailure) => {
    const disk = new RealDisk(temporaryDirectory(), { onPrefetched() {}, onSynced() {}, onFailure });
    disk.cell('a').write(1);
    disk.whenDurable(() => (isReleased = true));
  });
  expect([error, isReleased]).toMatchObject([{ code: 'EIO', operation: 'sync' }, false]);
});

test.each(['append', 'writeCell', 'write'] as const)(
  '%s changes nothing if the disk fills up halfway',
  async (kind) => {
    const directory = temporaryDirectory();
    const disk = openDisk(directory);
    runStep(disk, [kind, 'a', 0, 'old']);
    const before = contentsOf(disk);
    fillUpDuringNextWrite();
    expect(runStep(disk, [kind, 'a', 0, 'new and longer'])).toBe('ENOSPC');
    expect(contentsOf(disk)).toEqual(before);
    await disk.close();
    expect(contentsOf(openDisk(directory))).toEqual(before);
  },
);

test.each([
  ['a new file', 'b', 'files'],
  ['an existing file', 'a', 'files/000000000001-a'],
])('a failed change to %s is undone durably', (_, name, synced) => {
  const directory = temporaryDirectory();
  const disk = openDisk(directory);
  disk.file('a').truncate(0);
  const inodes: number[] = [];
  vi.spyOn(fs, 'fdatasyncSync').mockImplementation((file) => void inodes.push(fs.fstatSync(file).ino));
  vi.spyOn(fs, 'ftruncateSync').mockImplementationOnce(failAsFull);
  expect(runStep(disk, ['truncate', name, 9, ''])).toBe('ENOSPC');
  expect(inodes).toEqual([fs.statSync(path.join(directory, synced)).ino]);
});

test.each([
  ['is cut short over existing data', 0],
  ['cannot be truncated away', 4],
])('a write that %s stops the disk', (_, offset) => {
  const onFailure = vi.fn<() => void>();
  const disk = new RealDisk(temporaryDirectory(), { onPrefetched() {}, onSynced() {}, onFailure });
  runStep(disk, ['write', 'a', 0, 'text']);
  fillUpDuringNextWrite();
  if (offset > 0) vi.spyOn(fs, 'ftruncateSync').mockImplementation(failAsFull);
  expect(runStep(disk, ['write', 'a', offset, 'more'])).toBe('EIO');
  expect(onFailure).toHaveBeenCalled();
});

test('the journal frees the space of compacted records, and keeps old cells', async () => {
  const directory = temporaryDirectory();
  const disk = openDisk(directory, 1_000);
  disk.cell('a').write('old');
  for (let i = 0; i < 20; i += 1) disk.log('a').compactTo(disk.log('a').append('x'.repeat(500)));
  await durable(disk);
  await until(() => fs.readdirSync(path.join(directory, 'journal')).length <= 3);
  const before = contentsOf(disk);
  await disk.close();
  expect(contentsOf(openDisk(directory))).toEqual(before);
});

test.for(['is idle', 'restarts'])('the journal reclaims its only segment if the node %s', async (when, context) => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  context.onTestFinished(() => void vi.useRealTimers());
  const directory = temporaryDirectory();
  let disk = openDisk(directory);
  disk.cell('a').write('old');
  for (let i = 0; i < 20; i += 1) disk.log('a').append('x'.repeat(50_000));
  await durable(disk);
  disk.log('a').compactTo(21);
  const before = contentsOf(disk);
  if (when === 'restarts') {
    await disk.close();
    disk = openDisk(directory);
  }
  vi.runOnlyPendingTimers();
  await durable(disk);
  await disk.close();
  const journal = path.join(directory, 'journal');
  const sizes = fs.readdirSync(journal).map((name) => fs.statSync(path.join(journal, name)).size);
  expect(Math.max(...sizes)).toBeLessThan(1_000);
  expect(contentsOf(openDisk(directory))).toEqual(before);
});

test('the monotonic clock continues exactly after a restart, and never steps back after a reboot', () => {
  const file = path.join(temporaryDirectory(), 'clock');
  let boot = 'first';
  let uptime = 500e6;
  let wall = 9e9;
  const machine = { bootId: () => boot, uptimeMicros: () => uptime, wallMicros: () => wall };
  const start = openMonotonicClock(file, machine)();
  const restarted = openMonotonicClock(file, machine);
  for (const elapsed of [7, 3_600e6, 3_630e6]) {
    uptime = 500e6 + elapsed;
    expect(restarted()).toBe(start + elapsed);
  }
  [boot, uptime, wall] = ['second', 1, 0];
  expect(openMonotonicClock(file, machine)()).toBeGreaterThanOrEqual(start + 3_630e6);
});
