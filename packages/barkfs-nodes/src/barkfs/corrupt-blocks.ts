/** Corruption is tracked by block, so that the other blocks stay usable (docs/internals/barkfs.md, Corrupt blocks). */
import type { BarkfsOptions } from './options.ts';

export interface WithCorruptBlocks {
  /** The numbers of the blocks that the chunk server has found corrupt, in ascending order. */
  readonly corruptBlocks: readonly number[];
}

export function isCorrupt({ corruptBlocks }: WithCorruptBlocks): boolean {
  return corruptBlocks.length > 0;
}

/** Returns the blocks that are corrupt on all of these replicas. Returns none if there is no replica. */
export function corruptOnAll(replicas: readonly WithCorruptBlocks[]): number[] {
  const candidates = replicas[0]?.corruptBlocks ?? [];
  return candidates.filter((block) => replicas.every(({ corruptBlocks }) => corruptBlocks.includes(block)));
}

/** Returns the numbers of all blocks that a chunk can have. */
export function allBlocks({ chunkBytes, checksumBlockBytes }: BarkfsOptions): number[] {
  return Array.from({ length: Math.ceil(chunkBytes / checksumBlockBytes) }, (_, block) => block);
}
