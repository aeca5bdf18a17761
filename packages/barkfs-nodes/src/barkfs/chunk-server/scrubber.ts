/** Verifies replicas in the background, a few blocks at a time (GFS §5.2). */
import type { ChunkServerTimer, Replica, ScrubPosition, ServerContext } from './chunk-server-state.ts';
import { markCorrupt, readIntactPart } from './replica-store.ts';

/** If a scrub is due, loads the next blocks and then calls `scrub`. */
export function startScrub(context: ServerContext): void {
  const { state, host } = context;
  const now = host.clock.monotonic();
  if (now < state.nextScrubAt) return;
  state.nextScrubAt = now + state.options.scrubMicros;
  const { handle, offset } = state.scrub;
  const replica = state.replicas.get(handle);
  if (replica === undefined || offset >= replica.length) scrubNextReplica(context);
  const next = state.replicas.get(state.scrub.handle);
  if (next === undefined) return;
  const loaded: ChunkServerTimer = { type: 'scrub-loaded' };
  host.disk.file(next.file).prefetch(state.scrub.offset, state.options.scrubBytes, loaded);
}

/** Moves to the next replica. Each boot starts at a random one, so frequent restarts don't leave any unverified. */
function scrubNextReplica({ state, host }: ServerContext): void {
  const { random } = host;
  const handles = Array.from(state.replicas.keys());
  if (handles.length === 0) return;
  const last = handles.indexOf(state.scrub.handle);
  const next = last < 0 ? random.pick(handles) : handles[(last + 1) % handles.length]!;
  state.scrub = { handle: next, offset: 0, hasFailed: false };
}

export function scrub(context: ServerContext): void {
  const { state } = context;
  const replica = state.replicas.get(state.scrub.handle);
  if (replica !== undefined) state.scrub = verifyBlocks(context, replica, state.scrub);
}

/** Verifies the next `scrubBytes` bytes of a replica and returns the position to continue from. */
export function verifyBlocks(
  context: ServerContext,
  replica: Replica,
  { handle, offset, hasFailed }: ScrubPosition,
): ScrubPosition {
  const { scrubBytes, checksumBlockBytes } = context.state.options;
  const end = offset + scrubBytes;
  for (let from = offset; ; from += checksumBlockBytes) {
    from += readIntactPart(context, replica, from, end).length;
    if (from >= Math.min(end, replica.length)) return { handle, offset: end, hasFailed: false };
    const block = Math.floor(from / checksumBlockBytes);
    if (replica.corruptBlocks.includes(block)) continue;
    // A read error may be transient, so it takes a second failure to mark the block as corrupt.
    if (!hasFailed || from > offset) return { handle, offset: from, hasFailed: true };
    markCorrupt(context, replica, block);
  }
}
