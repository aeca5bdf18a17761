/**
 * Tracks each key's values by log index, in order to check reads that bypass the log.
 *
 * A read's floor is the highest index of any operation that completed before the read started. The read is linearizable
 * if its value was current at some index at or above the floor. It is assigned the lowest such index, which constrains
 * later reads the least. Values are unique, so each value identifies its write.
 */

/** The writes to one key, oldest first. */
export interface KeyWrites {
  /** The log index of each write in `values`. */
  readonly indices: number[];
  readonly values: number[];
}

export function recordWrite(writes: KeyWrites[], key: number, index: number, value: number): void {
  while (writes.length <= key) writes.push({ indices: [], values: [] });
  writes[key]!.indices.push(index);
  writes[key]!.values.push(value);
}

/** Returns the first index at or after `floor` where the key had this value (null means absent), or -1. */
export function indexOfRead(writes: readonly KeyWrites[], key: number, value: number | null, floor: number): number {
  const known = writes[key];
  if (known === undefined || known.indices.length === 0) return value === null ? floor : -1;
  const { indices, values } = known;
  const at = value === null ? -1 : values.lastIndexOf(value);
  if (value !== null && at === -1) return -1;
  const index = at === -1 ? floor : Math.max(floor, indices[at]!);
  return at + 1 === indices.length || indices[at + 1]! > index ? index : -1;
}

/** Removes the writes that were overwritten at or before `floor`. */
export function removeWritesBefore(writes: readonly KeyWrites[], floor: number): void {
  for (const { indices, values } of writes) {
    let count = 0;
    while (count + 1 < indices.length && indices[count + 1]! <= floor) count += 1;
    indices.splice(0, count);
    values.splice(0, count);
  }
}
