import { describe, expect, it } from 'vitest';
import {
  removeWritesBefore,
  type KeyWrites,
  indexOfRead,
  recordWrite,
} from '../../src/raft/properties/reference/write-history.ts';

/** Key 0 has the value 10 from index 3, 20 from index 6, and 30 from index 9. */
function history(): KeyWrites[] {
  const writes: KeyWrites[] = [];
  for (const [index, value] of [
    [3, 10],
    [6, 20],
    [9, 30],
  ] as const)
    recordWrite(writes, 0, index, value);
  return writes;
}

describe('a read that bypasses the log', () => {
  it.each([
    [10, 0, 3],
    [10, 5, 5],
    [20, 6, 6],
    [30, 2, 9],
    [30, 40, 40],
    [null, 2, 2],
  ])('may return %s with floor %i, and is assigned index %i', (value, floor, index) => {
    expect(indexOfRead(history(), 0, value, floor)).toBe(index);
  });

  it.each([
    [10, 6],
    [20, 9],
    [null, 3],
    [99, 0],
  ])('may not return %s with floor %i', (value, floor) => {
    expect(indexOfRead(history(), 0, value, floor)).toBe(-1);
  });

  it('may return null for a key that was never written', () => {
    expect(indexOfRead(history(), 4, null, 8)).toBe(8);
    expect(indexOfRead([], 0, null, 0)).toBe(0);
  });

  it('is assigned the same index after older writes are removed', () => {
    for (let floor = 0; floor < 12; floor += 1) {
      const writes = history();
      removeWritesBefore(writes, floor);
      for (let later = floor; later < 12; later += 1) {
        for (const value of [10, 20, 30, null])
          expect(indexOfRead(writes, 0, value, later)).toBe(indexOfRead(history(), 0, value, later));
      }
    }
    const writes = history();
    removeWritesBefore(writes, 7);
    expect(writes[0]!.values).toEqual([20, 30]);
  });
});
