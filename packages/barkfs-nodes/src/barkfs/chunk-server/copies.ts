/**
 * Copies replicas, either from other servers for re-replication, or locally for copy-on-write. The pieces are written
 * to a new file, and the copy becomes a replica once that file is durable.
 */
import type { NodeId } from '@barksim/authoring';
import { payloadBytes, type Payload } from '@barksim/authoring/protocols';
import { overlayBytes } from '../bytes.ts';
import { blockChecksums } from '../checksum.ts';
import { isCorrupt } from '../corrupt-blocks.ts';
import { failsWith } from '../disk-failures.ts';
import type { PeerMessage, ServerOrder } from '../messages.ts';
import { cloneMicros } from '../options.ts';
import type {
  ChunkServerHost,
  ChunkServerTimer,
  CloneInProgress,
  PullRequest,
  Replica,
  ServerContext,
} from './chunk-server-state.ts';
import {
  confirmVersion,
  endClone,
  installReplica,
  newFileName,
  noteFullDisk,
  readIntactPart,
  readVerified,
  reportOf,
} from './replica-store.ts';

/** Starts copying a chunk from the servers that the master chose. A repeated command doesn't restart the copy. */
export function onCloneChunk(
  context: ServerContext,
  { handle, version, sources }: Extract<ServerOrder, { type: 'clone-chunk' }>,
): void {
  const { state, host } = context;
  const clone = state.clones.find((other) => other.handle === handle);
  if (clone?.version === version && clone.sources.join() === sources.join()) clone.progressAt = host.clock.monotonic();
  else askForPiece(startCopy(context, { handle, version, sources }), host);
}

function startCopy(
  context: ServerContext,
  { handle, version, sources }: Pick<CloneInProgress, 'handle' | 'version' | 'sources'>,
): CloneInProgress {
  const { state, host } = context;
  endClone(context, handle);
  const now = host.clock.monotonic();
  state.cloneCount += 1;
  const file = newFileName(handle, host);
  const clone = {
    handle,
    version,
    sources: sources.slice(),
    sourceCursor: 0,
    misses: 0,
    number: state.cloneCount,
    isComplete: false,
    file,
    length: 0,
    checksums: [],
    askedAt: now,
    progressAt: now,
  };
  state.clones.push(clone);
  return clone;
}

/** Creates a replica by copying the local replica of a shared chunk (GFS §3.4), unless the source is unusable. */
export function copyLocally(context: ServerContext, order: Extract<ServerOrder, { type: 'adopt-version' }>): void {
  const { state, host } = context;
  const { handle, version } = order;
  const origin = order.origin!;
  const earlier = state.clones.find((other) => other.handle === handle);
  if (earlier !== undefined) {
    // The master may time out and retry with a higher version. The retry reuses the copy in progress.
    if (earlier.sources.length === 0) earlier.version = Math.max(earlier.version, version);
    return;
  }
  const source = state.replicas.get(origin.source);
  if (origin.source !== 0 && (source === undefined || isCorrupt(source) || source.version < origin.version)) return;
  const copiedBytes = Math.min(source?.length ?? 0, origin.copiedBytes);
  const length = Math.max(copiedBytes, origin.minLength);
  const clone = startCopy(context, { handle, version, sources: [] });
  while (!clone.isComplete) {
    const from = clone.length;
    const to = Math.min(clone.length + state.options.copyBytes, length);
    const data = from < copiedBytes ? readVerified(context, source!, from, Math.min(to, copiedBytes)) : '';
    if (data === undefined) return endClone(context, handle);
    if (!storePiece(context, clone, overlayBytes(data, to - from, ''), length)) return;
  }
  host.probe.sometimes('barkfs/copied-on-write');
}

export function onPieceDue({ state, host }: ServerContext, number: number): void {
  const clone = state.clones.find((other) => other.number === number);
  if (clone !== undefined) askForPiece(clone, host);
}

function askForPiece(clone: CloneInProgress, host: ChunkServerHost): void {
  if (clone.isComplete) return;
  const { handle, version, sources, sourceCursor, length } = clone;
  clone.askedAt = host.clock.monotonic();
  host.send(sources[sourceCursor % sources.length]!, { type: 'pull-chunk', handle, version, offset: length });
}

function askNextSource(clone: CloneInProgress, host: ChunkServerHost): void {
  clone.sourceCursor += 1;
  askForPiece(clone, host);
}

/** Retries requests for overdue pieces. Abandons a copy that has made no progress for `cloneTimeoutMicros`. */
export function continueClones(context: ServerContext): void {
  const { state, host } = context;
  const now = host.clock.monotonic();
  const { cloneTimeoutMicros, mutationTimeoutMicros } = state.options;
  for (const clone of state.clones.slice()) {
    if (now - clone.progressAt > cloneTimeoutMicros) endClone(context, clone.handle);
    else if (now - clone.askedAt > mutationTimeoutMicros) askNextSource(clone, host);
  }
}

/** Prefetches the part of a replica that another server wants to copy. `sendPiece` runs once it is loaded. */
export function onPullChunk({ state, host }: ServerContext, request: PullRequest, target: NodeId): void {
  const replica = state.replicas.get(request.handle);
  if (replica === undefined) return;
  const { copyBytes } = state.options;
  const loaded: ChunkServerTimer = { type: 'piece-loaded', target, request };
  host.disk.file(replica.file).prefetch(request.offset, copyBytes, loaded);
}

/**
 * Sends part of a replica to a server that is copying it. The replica can't change between parts, because the master
 * has blocked writes at this version (docs/internals/barkfs.md, Re-replication).
 */
export function sendPiece(context: ServerContext, { handle, version, offset }: PullRequest, target: NodeId): void {
  const replica = context.state.replicas.get(handle);
  if (replica === undefined || replica.version !== version) return;
  const data = readIntactPart(context, replica, offset, offset + context.state.options.copyBytes);
  context.host.send(target, { type: 'chunk-copy', handle, version, offset, data, length: replica.length });
}

/**
 * Stores a piece and requests the next one when the bandwidth limit allows. Failed writes can leave the sources with
 * different contents and lengths. But they all have every acknowledged write, so any source will do for any block, and
 * for the final length.
 */
export function onChunkCopy(
  context: ServerContext,
  { handle, version, offset, data, length }: Extract<PeerMessage, { type: 'chunk-copy' }>,
  source: NodeId,
): void {
  const { state, host } = context;
  const clone = state.clones.find((other) => other.handle === handle);
  if (clone?.version !== version || !clone.sources.includes(source) || clone.length !== offset) return;
  if (clone.isComplete) return;
  clone.sourceCursor = clone.sources.indexOf(source);
  if (data.length === 0 && offset < length) {
    clone.misses += 1;
    // If no source has the block, leave further retries to `continueClones`.
    if (clone.misses < clone.sources.length) askNextSource(clone, host);
    return;
  }
  clone.misses = 0;
  if (!storePiece(context, clone, data, length) || clone.length >= length) return;
  const now = host.clock.monotonic();
  clone.askedAt = Math.max(now, clone.askedAt + cloneMicros(state.options, data.length));
  if (clone.askedAt > now) host.after(clone.askedAt - now, { type: 'piece-due', clone: clone.number });
  else askForPiece(clone, host);
}

/** Appends a piece to a copy whose final size is `length`. Abandons the copy and returns false if the disk is full. */
function storePiece(context: ServerContext, clone: CloneInProgress, data: Payload, length: number): boolean {
  const { state, host } = context;
  if (failsWith('ENOSPC', () => host.disk.file(clone.file).write(clone.length, payloadBytes(data)))) {
    noteFullDisk(context);
    endClone(context, clone.handle);
    return false;
  }
  // Pieces start on block boundaries.
  clone.checksums = [...clone.checksums, ...blockChecksums(data, state.options.checksumBlockBytes)];
  clone.length += data.length;
  clone.progressAt = host.clock.monotonic();
  clone.isComplete = clone.length >= length;
  if (clone.isComplete) host.whenDurable({ type: 'copy-durable', clone: clone.number });
  return true;
}

/** Installs a finished copy as the chunk's replica, replacing any stale or corrupt one, and notifies the master. */
export function finishClone(context: ServerContext, number: number): void {
  const { state, host } = context;
  const clone = state.clones.find((other) => other.number === number);
  if (clone === undefined || !isReplaceable(state.replicas.get(clone.handle), clone.version)) return;
  const { handle, version, file, length, checksums } = clone;
  state.clones = state.clones.filter((other) => other !== clone);
  if (!installReplica(context, { handle, version, file, length, checksums })) {
    host.disk.file(file).remove();
    return;
  }
  if (clone.sources.length === 0) return confirmVersion(context, handle);
  state.unreported.set(handle, host.clock.monotonic());
  host.sendWhenDurable(state.master.node, {
    type: 'chunk-cloned',
    session: state.session,
    sentAt: host.clock.monotonic(),
    ...reportOf(state.replicas.get(handle)!),
  });
}

/** A copy may replace a stale or corrupt replica, but not one with a higher version. */
function isReplaceable(replica: Replica | undefined, version: number): boolean {
  return replica === undefined || replica.version < version || (isCorrupt(replica) && replica.version === version);
}
