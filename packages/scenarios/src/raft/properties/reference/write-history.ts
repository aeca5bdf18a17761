/**
 * The values that each key has had, by log index. Used to check reads that do not go through the log.
 *
 * Such a read is linearizable if its value was current at some index that is not below its floor. The floor is the
 * highest index of all operations that completed before the read started. The read gets the lowest possible index,
 * which leaves the most freedom to later reads. Values are unique, so a value identifies its write.
 */

/** The writes of one key, oldest first. */
export interface KeyWrites {
  /** Log indices. */
  readonly indices: number[];
  readonly values: number[];
}

export function recordWrite(writes: KeyWrites[], key: number, index: number, value: number): void {
  while (writes.length <= key) writes.push({ indices: [], values: [] });
  writes[key]!.indices.push(index);
  writes[key]!.values.push(value);
}

/** Returns the first index from `floor` on at which the key had the value, or -1. `null` stands for no value. */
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
