/**
 * Applies logged operations to the metadata. This is deterministic, so replaying the log produces the same metadata.
 * Every operation is validated here, because the metadata may have changed since it was proposed.
 */
import { admitRequest, openSession, useSession } from '@barksim/authoring/protocols';
import { createChunk, exactOrigin, releaseChunk, releaseOrigin } from './chunks.ts';
import type {
  ChunkHandle,
  GrantedVersion,
  MasterOperation,
  OperationOf,
  OperationResult,
  ProposedVersion,
} from './operations.ts';
import type { MasterMetadata } from './master-metadata.ts';
import { changeNamespace, expireFile } from './namespace.ts';

const REFUSED: OperationResult = { kind: 'refused' };

/** Updates `metadata` in place. It doesn't keep references into `operation`, which belongs to the log. */
export function applyMasterOperation(metadata: MasterMetadata, operation: MasterOperation): OperationResult {
  if ('wall' in operation) metadata.logTimeWall = Math.max(metadata.logTimeWall, operation.wall);
  switch (operation.kind) {
    case 'open-session': {
      const session = openSession(metadata.replies, operation.client, operation.request, operation.maxSessions);
      return { kind: 'session-opened', session };
    }
    case 'namespace':
      return applyNamespaceChange(metadata, operation);
    case 'drain':
      return applyDrain(metadata, operation);
    case 'purge-orphans':
      // Sessions don't survive a restore, so a request sent before the restore has no effect.
      if (useSession(metadata.replies, operation.once) === undefined) return { kind: 'session-closed' };
      metadata.keepsOrphans = false;
      return { kind: 'orphans-purged' };
    case 'expire': {
      const removedChunks: ChunkHandle[] = [];
      const isRemoved = expireFile(metadata, operation.fileId, operation.byWall, removedChunks);
      return isRemoved ? { kind: 'expired', removedChunks } : REFUSED;
    }
    case 'add-chunk':
      return addChunk(metadata, operation);
    case 'versions': {
      const removedChunks: ChunkHandle[] = [];
      const refused = [
        ...operation.granting.filter((proposed) => !proposeVersion(metadata, proposed)),
        ...operation.granted.filter((granted) => !grantVersion(metadata, granted, removedChunks)),
      ];
      return { kind: 'versions-set', refused: refused.map(({ handle }) => handle), removedChunks };
    }
  }
}

/** Applies a change once, even if the client retries it (docs/internals/barkfs.md, Retries). */
function applyNamespaceChange(metadata: MasterMetadata, operation: OperationOf<'namespace'>): OperationResult {
  const { once, change, terms } = operation;
  const session = useSession(metadata.replies, once);
  if (session === undefined) return { kind: 'session-closed' };
  const admission = admitRequest(session, once);
  if (admission === 'ended') return REFUSED;
  if (admission === 'repeated') {
    return { kind: 'namespace', result: session.replies.get(once.request)!, removedChunks: [] };
  }
  const removedChunks: ChunkHandle[] = [];
  const result = changeNamespace(metadata, change, terms, removedChunks);
  if ('leased' in result) return { kind: 'leases-held', leased: result.leased };
  session.replies.set(once.request, result);
  return { kind: 'namespace', result, removedChunks };
}

function applyDrain(metadata: MasterMetadata, { once, server, isDraining }: OperationOf<'drain'>): OperationResult {
  const session = useSession(metadata.replies, once);
  if (session === undefined) return { kind: 'session-closed' };
  if (admitRequest(session, once) === 'new') {
    // Draining would lose orphaned replicas, which aren't copied. Any server may have some, even if it reported none.
    const isRefused = isDraining && metadata.keepsOrphans;
    session.replies.set(once.request, isRefused ? { errno: 'EBUSY' } : { done: true });
    if (!isDraining) metadata.draining.delete(server);
    else if (!isRefused) metadata.draining.add(server);
  }
  const reply = session.replies.get(once.request);
  return reply !== undefined && 'errno' in reply ? REFUSED : { kind: 'drain-set' };
}

function addChunk(
  metadata: MasterMetadata,
  { fileId, index, replicationGoal }: OperationOf<'add-chunk'>,
): OperationResult {
  const file = metadata.files.get(fileId);
  if (file === undefined) return REFUSED;
  const old = metadata.chunks.get(file.chunks[index] ?? 0);
  if (index === file.chunks.length) {
    file.chunks.push(createChunk(metadata, fileId, replicationGoal, null));
  } else if (old?.isShared) {
    file.chunks[index] = createChunk(metadata, fileId, old.replicationGoal, exactOrigin(old.handle));
    // The copy still references the old chunk, so nothing is removed.
    releaseChunk(metadata, old.handle, []);
  } else {
    return REFUSED;
  }
  file.changedAtWall = metadata.logTimeWall;
  return { kind: 'chunk-added', handle: file.chunks[index]! };
}

function proposeVersion(metadata: MasterMetadata, { handle, version }: ProposedVersion): boolean {
  const chunk = metadata.chunks.get(handle);
  if (chunk === undefined || version <= chunk.proposedVersion) return false;
  chunk.proposedVersion = version;
  return true;
}

/**
 * Makes `version` the chunk's current version, unless a newer one has been proposed. In that case, `version` was
 * abandoned, and may be held by a different set of replicas.
 */
function grantVersion(
  metadata: MasterMetadata,
  { handle, version, isLeased, isSettled }: GrantedVersion,
  removedChunks: ChunkHandle[],
): boolean {
  const chunk = metadata.chunks.get(handle);
  if (chunk === undefined || version !== chunk.proposedVersion || version <= chunk.version) return false;
  // A snapshot was taken during the round.
  if (isLeased && chunk.isShared) return false;
  chunk.version = version;
  chunk.isLeased = isLeased;
  if (isSettled) chunk.settledVersion = version;
  releaseOrigin(metadata, chunk, removedChunks);
  return true;
}
