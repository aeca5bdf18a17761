/** A trace lists the writes that a power loss erased. */
import { describe, expect, it, vi } from 'vitest';
import { ExternalDisk, type ChangeFate } from '../../src/disk/external-files.ts';
import { findLostWrites } from '../../src/disk/lost-writes.ts';
import type { Survivors } from '../../src/values/survivors.ts';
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

describe("a real server's lost writes", () => {
  const write = (name: string, offset: number, bytes: number) => ({ type: 'write', name, offset, bytes });
  const entry = (from: string | null, to: string | null) => ({ type: 'entry', from, to });

  function losePower(changes: readonly object[], survives: Survivors, seed = 0) {
    const files = { listUnsynced: () => changes, losePower: vi.fn<(fates: readonly ChangeFate[]) => void>() };
    const disk = new ExternalDisk(files as never, { conditions: null } as never, new SeededStreams(`${seed}`) as never);
    const lost = disk.losePower(survives)();
    return { lost, fates: files.losePower.mock.calls[0]![0] };
  }

  it('are joined per file, and leave out temporary files', () => {
    const lasting = [entry(null, 'new'), entry('new', 'renamed'), entry('old', null)];
    const writes = [write('a', 0, 600), write('a', 600, 2), write('a', 2_048, 1), write('b', 7, 5)];
    const { lost } = losePower([entry(null, 'tmp'), ...writes, ...lasting, entry('tmp', null)], 'nothing');
    expect(lost).toEqual([write('b', 7, 5), write('a', 0, 602), write('a', 2_048, 1), ...lasting]);
  });

  it('are exactly the sectors that the server is told to drop', () => {
    for (let seed = 0; seed < 30; seed += 1) {
      const { lost, fates } = losePower([write('a', 0, 4_096)], 'subset', seed);
      const isListed = (at: number): boolean =>
        lost.some((range) => range.type === 'write' && range.offset <= at && at < range.offset + range.bytes);
      for (const { offset, isKept } of fates[0]!.sectors) expect(isListed(offset)).toBe(!isKept);
    }
  });
});
