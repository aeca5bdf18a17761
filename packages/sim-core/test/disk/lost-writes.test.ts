/** A trace lists the writes that a power loss erased. */
import { expect, it, vi } from 'vitest';
import { ExternalDisk } from '../../src/disk/external-files.ts';
import { findLostWrites } from '../../src/disk/lost-writes.ts';
import { LOST } from '../../src/disk/survivors.ts';
import { SeededStreams } from '../../src/random/seeded-streams.ts';

const EMPTY = { logs: [], cells: [], files: [] };
const log = (firstIndex: number, ...records: string[]) => ({ ...EMPTY, logs: [['a', { firstIndex, records }]] });
const file = (...bytes: number[]) => ({ ...EMPTY, files: [['a', { bytes: Uint8Array.from(bytes) }]] });

it.each<[object[], object, object]>([
  [[], log(3, 'x'), log(3, 'x')],
  [[], file(1, 2), file(1, 2)],
  [[{ type: 'records', first: 4, last: 5 }], log(3, 'x', 'y', 'z'), log(2, 'w', 'x')],
  [[{ type: 'removal', first: 2, last: 2 }], log(3, 'x'), log(2, 'w', 'x')],
  [[{ type: 'file', before: 2, after: 2 }], file(1, 2), file(1, 0)],
  [[{ type: 'file', before: 1, after: null }], file(1), EMPTY],
])('a simulated disk reports the losses %j', (lost, before, after) => {
  expect(findLostWrites(before as never, after as never)).toMatchObject(lost);
});

it("sums a real server's lost writes per file and ignores temporary files", () => {
  const write = (name: string, bytes: number) => ({ type: 'write', name, bytes });
  const entry = (from: string | null, to: string | null) => ({ type: 'entry', from, to });
  const lasting = [entry(null, 'new'), entry('new', 'renamed'), entry('old', null)];
  const changes = [entry(null, 'tmp'), write('a', 1), write('a', 2), ...lasting, write('b', 5), entry('tmp', null)];
  const files = { listUnsynced: () => changes, losePower: vi.fn<() => void>() };
  const healthy = { extraSyncMicros: 0, heldSyncMicros: 0, conditions: null };
  const disk = new ExternalDisk(files as never, healthy, new SeededStreams('0') as never);
  expect(disk.drawLie()).toBe(false);
  expect(disk.losePower()).toEqual([write('b', 5), write('a', 3), ...lasting]);
  expect(files.losePower).toHaveBeenCalledWith(
    changes.map(() => LOST),
    expect.any(Number),
  );
});
