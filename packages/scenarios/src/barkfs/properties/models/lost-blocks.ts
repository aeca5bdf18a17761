/** Finds the blocks of a chunk that faults have destroyed on every replica. */
import {
  blockChecksums,
  corruptOnAll,
  type BarkfsOptions,
  type ChunkMetadata,
  type ChunkServerState,
  type WithCorruptBlocks,
} from '@barksim/barkfs-nodes/barkfs';
import type { NodeId } from '@barksim/authoring';
import type { WorldView } from '@barksim/authoring/protocols';
import { countFlips, mayHideBlocks } from './excuses.ts';
import { readDurableReplica, readReplica } from './replica-view.ts';

/**
 * Lists the corrupt blocks in each replica on `servers`, skipping replicas that may have missed acknowledged writes. A
 * stale replica still counts if the chunk isn't leased and its checksums match a current replica's.
 */
export function inspectReplicas(
  view: WorldView,
  options: BarkfsOptions,
  { handle, version, settledVersion, isLeased }: ChunkMetadata,
  servers: readonly NodeId[],
): WithCorruptBlocks[] {
  const replicas = servers.flatMap((server) => {
    const stored = (view.isUp(server) ? readReplica : readDurableReplica)(view, server, handle);
    return stored === undefined ? [] : [{ server, stored, contents: `${stored.length}:${stored.checksums.join()}` }];
  });
  const fenced = replicas.filter(({ stored }) => !isLeased && stored.version >= version);
  return replicas.flatMap(({ server, stored, contents }) => {
    if (stored.version < settledVersion && !fenced.some((other) => other.contents === contents)) return [];
    const found = blockChecksums(stored.data, options.checksumBlockBytes);
    // A server stops using blocks that it marked as corrupt, but each flipped bit can only account for one block.
    const marked = (view.stateOf(server) as ChunkServerState).replicas.get(handle)?.corruptBlocks ?? [];
    const isExcused =
      marked.length === 0 || marked.length <= countFlips(view, server, stored.file) || mayHideBlocks(view, server);
    const givenUp = isExcused ? marked : [];
    const isCorrupt = (block: number): boolean => found[block] !== stored.checksums[block] || givenUp.includes(block);
    return [{ corruptBlocks: Array.from(stored.checksums.keys()).filter(isCorrupt) }];
  });
}

/** Whether every block of the chunk is intact on some running server. */
export function hasAllBlocks(view: WorldView, options: BarkfsOptions, chunk: ChunkMetadata): boolean {
  const up = options.chunkServers.filter((server) => view.isUp(server));
  const replicas = inspectReplicas(view, options, chunk, up);
  return replicas.length > 0 && corruptOnAll(replicas).length === 0;
}
