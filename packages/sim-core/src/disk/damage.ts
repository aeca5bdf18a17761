/** Represents disk corruption as patches over the intact data, so that it can be undone when its fault ends. */

/** The sector size. Torn writes and unreadable ranges affect individual sectors. */
export const SECTOR_BYTES = 512;

/** The size of a page in the cache, and of a file system block. */
export const BLOCK_BYTES = 4_096;

/** Damage to a byte range in a file. */
export interface FilePatch {
  /** The label of the fault that caused the damage. The damage is removed when that fault ends. */
  readonly label: string;
  readonly offset: number;
  readonly length: number;
  /** The bytes that reads return, or null if reads fail. */
  readonly bytes: Uint8Array | null;
}

/** Keeps the damage that matches a predicate. Returns null if none remains. */
export function filterDamage<T>(damage: readonly T[] | null, isKept: (one: T) => boolean): readonly T[] | null {
  const left = damage?.filter(isKept) ?? [];
  return left.length === 0 ? null : left;
}

/** Clears the damage from `start` to `end`, after those bytes are overwritten. Returns null if none remains. */
export function cutPatches(patches: readonly FilePatch[], start: number, end: number): readonly FilePatch[] | null {
  const left: FilePatch[] = [];
  for (const patch of patches) {
    const patchEnd = patch.offset + patch.length;
    if (patchEnd <= start || patch.offset >= end) {
      left.push(patch);
      continue;
    }
    if (patch.offset < start) left.push(partOf(patch, patch.offset, start));
    if (patchEnd > end) left.push(partOf(patch, end, patchEnd));
  }
  return left.length === 0 ? null : left;
}

function partOf(patch: FilePatch, start: number, end: number): FilePatch {
  const bytes = patch.bytes === null ? null : patch.bytes.slice(start - patch.offset, end - patch.offset);
  return { label: patch.label, offset: start, length: end - start, bytes };
}

/** Applies the patches to bytes that were read at `offset`. Returns false if some of them are unreadable. */
export function applyFilePatches(patches: readonly FilePatch[], offset: number, bytes: Uint8Array): boolean {
  const end = offset + bytes.length;
  let isReadable = true;
  for (const patch of patches) {
    const from = Math.max(patch.offset, offset);
    const to = Math.min(patch.offset + patch.length, end);
    if (from >= to) continue;
    if (patch.bytes === null) isReadable = false;
    else bytes.set(patch.bytes.subarray(from - patch.offset, to - patch.offset), from - offset);
  }
  return isReadable;
}
