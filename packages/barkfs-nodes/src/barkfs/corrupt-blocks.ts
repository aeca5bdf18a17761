/** Corruption is tracked per block, so intact blocks remain usable (docs/internals/barkfs.md, Corrupt blocks). */
import type { BarkfsOptions } from './options.ts';

export interface WithCorruptBlocks {
  /** Indexes of the blocks that the chunk server knows to be corrupt, in ascending order. */
  readonly corruptBlocks: readonly number[];
}

export function isCorrupt({ corruptBlocks }: WithCorruptBlocks): boolean {
  return corruptBlocks.length > 0;
}

/** Returns the blocks that are corrupt on every one of these replicas, or an empty array if there are no replicas. */
export function corruptOnAll(replicas: readonly WithCorruptBlocks[]): number[] {
  const candidates = replicas[0]?.corruptBlocks ?? [];
  return candidates.filter((block) => replicas.every(({ corruptBlocks }) => corruptBlocks.includes(block)));
}

/** Returns the index of every block in a full chunk. */
export function allBlocks({ chunkBytes, checksumBlockBytes }: BarkfsOptions): number[] {
  return Array.from({ length: Math.ceil(chunkBytes / checksumBlockBytes) }, (_, block) => block);
}
