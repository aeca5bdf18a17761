/** Cached chunk locations, by path and chunk index. */
import type { Call } from '@barksim/authoring/protocols';
import { LAST_CHUNK, type ChunkLocation, type MasterReply } from '../messages.ts';
import type { ActiveOperation, ClientContext, FileClientState } from './file-client-state.ts';

export function cacheKey(path: string, index: number): string {
  return `${path}#${index}`;
}

/** Evicts the cached locations for a path and everything below it. */
export function invalidatePath(state: FileClientState, path: string): void {
  const keys = Array.from(state.cache.keys()).filter((key) => key.startsWith(`${path}#`) || key.startsWith(`${path}/`));
  for (const key of keys) state.cache.delete(key);
}

/** Caches the locations in the master's reply, and evicts expired entries. */
export function cacheLocation(
  context: ClientContext,
  active: ActiveOperation,
  call: Call,
  message: Extract<MasterReply, { type: 'chunk-found' }>,
): void {
  const planned = active.pieces[active.position];
  if (planned === undefined) return;
  // If the path now refers to a different file, an append continues at that file's last chunk.
  const index = planned.index === LAST_CHUNK ? LAST_CHUNK : message.index;
  if (index !== planned.index) active.pieces[active.position] = { ...planned, index };
  const { cache, options } = context.state;
  for (const [key, { askedAt }] of cache) {
    if (call.startedAtMicros - askedAt < options.cacheTimeoutMicros) break;
    cache.delete(key);
  }
  // An append may have replaced a shared chunk. The client's own reads must not use the old one.
  cache.delete(cacheKey(active.path, message.index));
  store(cache, cacheKey(active.path, index), message, call);
  for (const location of message.following) store(cache, cacheKey(active.path, location.index), location, call);
  if (message.replicas.length === 0) context.host.probe.sometimes('barkfs/no-replica-reachable');
}

function store(cache: FileClientState['cache'], key: string, location: ChunkLocation, call: Call): void {
  const { index, fileId, handle, version, primary, chunkCount } = location;
  const replicas = location.replicas.slice();
  cache.delete(key);
  cache.set(key, {
    index,
    fileId,
    handle,
    version,
    primary,
    replicas,
    lostBlocks: location.lostBlocks.slice(),
    chunkCount,
    call: call.number,
    askedAt: call.startedAtMicros,
  });
}
