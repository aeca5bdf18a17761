/** Verifies replicas in the background, a few blocks at a time (GFS §5.2). */
import type { ChunkServerRules } from './chunk-server-rules.ts';
import type {
  ChunkServerHost,
  ChunkServerState,
  ChunkServerTimer,
  Replica,
  ScrubPosition,
} from './chunk-server-state.ts';
import { markCorrupt, readIntactPart } from './replica-store.ts';

/** If a scrub is due, loads the next blocks and then calls `scrub`. */
export function startScrub(state: ChunkServerState, host: ChunkServerHost): void {
  const now = host.clock.monotonic();
  if (now < state.nextScrubAt) return;
  state.nextScrubAt = now + state.options.scrubMicros;
  const { handle, offset } = state.scrub;
  const replica = state.replicas.get(handle);
  if (replica === undefined || offset >= replica.length) scrubNextReplica(state, host);
  const next = state.replicas.get(state.scrub.handle);
  if (next === undefined) return;
  const loaded: ChunkServerTimer = { type: 'scrub-loaded' };
  host.disk.file(next.file).prefetch(state.scrub.offset, state.options.scrubBytes, loaded);
}

/** Moves to the next replica. Each boot starts at a random one, so frequent restarts don't leave any unverified. */
function scrubNextReplica(state: ChunkServerState, { random }: ChunkServerHost): void {
  const handles = Array.from(state.replicas.keys());
  if (handles.length === 0) return;
  const last = handles.indexOf(state.scrub.handle);
  const next = last < 0 ? random.pick(handles) : handles[(last + 1) % handles.length]!;
  state.scrub = { handle: next, offset: 0, hasFailed: false };
}

export function scrub(rules: ChunkServerRules, state: ChunkServerState, host: ChunkServerHost): void {
  const replica = state.replicas.get(state.scrub.handle);
  if (replica !== undefined) state.scrub = verifyBlocks(rules, state, replica, state.scrub, host);
}

/** Verifies the next `scrubBytes` bytes of a replica and returns the position to continue from. */
export function verifyBlocks(
  rules: ChunkServerRules,
  state: ChunkServerState,
  replica: Replica,
  { handle, offset, hasFailed }: ScrubPosition,
  host: ChunkServerHost,
): ScrubPosition {
  const { scrubBytes, checksumBlockBytes } = state.options;
  const end = offset + scrubBytes;
  for (let from = offset; ; from += checksumBlockBytes) {
    from += readIntactPart(rules, state, replica, from, end, host).length;
    if (from >= Math.min(end, replica.length)) return { handle, offset: end, hasFailed: false };
    const block = Math.floor(from / checksumBlockBytes);
    if (replica.corruptBlocks.includes(block)) continue;
    // A read error may be transient, so it takes a second failure to mark the block as corrupt.
    if (!hasFailed || from > offset) return { handle, offset: from, hasFailed: true };
    markCorrupt(rules, state, replica, block, host);
  }
}
