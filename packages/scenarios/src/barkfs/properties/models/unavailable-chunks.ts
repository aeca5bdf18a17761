/** Finds the chunks that can't be read in full from the running servers. */
import type { BarkfsOptions, ChunkMetadata } from '@barksim/barkfs-nodes/barkfs';
import type { WorldView } from '@barksim/authoring/protocols';
import { newestMetadata } from '../../masters.ts';
import { mayBeUnavailable } from './excuses.ts';
import { hasAllBlocks } from './lost-blocks.ts';

/** Describes the first chunk with a block that isn't intact on any running server, if there is one. */
export function findUnavailableChunk(view: WorldView, options: BarkfsOptions): string | undefined {
  const [lost] = unavailableChunks(view, options);
  return lost && `chunk ${lost.handle} has no usable replica`;
}

/**
 * Whether some chunks are unavailable, and the injected faults explain every such chunk. This is the only case in which
 * reads and writes may keep failing after the last fault.
 */
export function faultsExplainDataLoss(view: WorldView, options: BarkfsOptions): boolean {
  const lost = unavailableChunks(view, options);
  return lost.length > 0 && lost.every((chunk) => mayBeUnavailable(view, options, chunk));
}

function unavailableChunks(view: WorldView, options: BarkfsOptions): ChunkMetadata[] {
  return Array.from(newestMetadata(view, options).chunks.values()).filter(
    (chunk) => chunk.version > 0 && !hasAllBlocks(view, options, chunk),
  );
}
