/** Handles replies from masters and chunk servers, as well as calls that time out. */
import type { NodeId } from '@barksim/authoring';
import { endCall, joinPayloads, onOtherLeader, postponeCall, type Call } from '@barksim/authoring/protocols';
import type { BarkfsMessage, ChunkReply, MasterReply } from '../messages.ts';
import { changesNamespace } from './client-operations.ts';
import type { ActiveOperation, ClientContext, FileClientState } from './file-client-state.ts';
import { cacheKey, cacheLocation, invalidatePath } from './location-cache.ts';
import { endFailed, endOk, resultOf } from './operation-calls.ts';
import { advance, isReading, readsFromPrimary, restartOperation, retry, sendMutation } from './operation-steps.ts';
import { onReportPiece } from './operator-steps.ts';
import { addReadData, isOtherFile, nextPiece } from './pieces.ts';

type ReplyOf<Type extends (MasterReply | ChunkReply)['type']> = Extract<MasterReply | ChunkReply, { type: Type }>;

export function onMessage(context: ClientContext, message: BarkfsMessage, from: NodeId): void {
  const { state, host } = context;
  switch (message.type) {
    case 'other-master':
      onOtherLeader(state.caller, message.request, from, message.leader, host);
      break;
    case 'overloaded':
      postponeCall(state.caller, message.request, host);
      break;
    case 'session-opened':
    case 'session-closed':
    case 'namespace-result':
    case 'chunk-found':
    case 'chunk-not-found':
    case 'drain-result':
    case 'operator-result':
    case 'report-piece':
    case 'verify-result':
    case 'data-pushed':
    case 'read-reply':
    case 'read-refused':
    case 'mutation-reply': {
      const call = endCall(state.caller, message.request, host);
      const active = call === undefined ? undefined : state.operations.get(call.owner);
      if (call === undefined || active === undefined) return;
      active.call = 0;
      onReply(context, active, call, message, from);
      break;
    }
    default:
      break;
  }
}

function onReply(
  context: ClientContext,
  active: ActiveOperation,
  call: Call,
  message: Exclude<MasterReply | ChunkReply, ReplyOf<'other-master' | 'overloaded'>>,
  from: NodeId,
): void {
  const { state, host } = context;
  switch (message.type) {
    case 'session-opened':
      if (state.session === 0) state.session = message.session;
      advance(context, active);
      break;
    case 'session-closed':
      if (state.session === message.session) state.session = 0;
      endFailed(state, active, 'ESTALE');
      break;
    case 'namespace-result':
      onNamespaceResult(context, active, message);
      break;
    case 'drain-result':
      endOk(state, active, { replicasLeft: message.replicasLeft });
      break;
    case 'operator-result':
      active.changesInDoubt = 0;
      if (message.isRefused) endFailed(state, active, active.operation.f === 'drain' ? 'EBUSY' : 'EINVAL');
      else endOk(state, active, { done: true });
      break;
    case 'report-piece':
      onReportPiece(context, active, message);
      break;
    case 'verify-result':
      endOk(state, active, { replicasLeft: message.replicasLeft, corruptReplicas: message.corruptReplicas });
      break;
    case 'data-pushed':
      host.probe.sometimes('barkfs/data-pushed');
      sendMutation(context, active, { data: '', pushed: { client: host.id, request: call.number } });
      break;
    case 'chunk-not-found':
      onChunkNotFound(context, active, message);
      break;
    case 'chunk-found':
      cacheLocation(context, active, call, message);
      advance(context, active);
      break;
    case 'read-reply':
      onReadReply(context, active, call, message, from);
      advance(context, active);
      break;
    case 'read-refused':
      active.lastError = message.reason === 'corrupt' ? 'EIO' : 'EAGAIN';
      onPieceFailed(context, active, call);
      break;
    case 'mutation-reply':
      onMutationReply(context, active, call, message);
      break;
  }
}

/** Handles a call that timed out. */
export function onCallFailed(context: ClientContext, call: Call): void {
  const active = context.state.operations.get(call.owner);
  if (active === undefined) return;
  active.call = 0;
  active.lastError = 'EAGAIN';
  onPieceFailed(context, active, call);
}

/** Retries a failed request for one chunk, either on another replica or after locating the chunk again. */
function onPieceFailed(context: ClientContext, active: ActiveOperation, call: Call): void {
  const { rules, state } = context;
  const { location } = active;
  const failures = active.failures + call.attempts;
  const usesPrimary = location !== null && (!isReading(active) || readsFromPrimary(state, location));
  if (location !== null && (usesPrimary || failures % location.replicas.length === 0)) forgetLocation(state, active);
  retry(context, active, call.attempts);
  if (usesPrimary && rules.needsNewLease(active)) {
    active.failedVersion = Math.max(active.failedVersion, location.version);
  }
}

function forgetLocation(state: FileClientState, { location, path, pieces, position }: ActiveOperation): void {
  const piece = pieces[position];
  if (piece === undefined) return;
  const key = cacheKey(path, piece.index);
  // Another operation may have cached a newer location in the meantime.
  if (state.cache.get(key)?.version === location?.version) state.cache.delete(key);
}

function onNamespaceResult(
  context: ClientContext,
  active: ActiveOperation,
  { result }: ReplyOf<'namespace-result'>,
): void {
  const { state } = context;
  const { operation } = active;
  if (changesNamespace(operation)) {
    active.changesInDoubt = 0;
    invalidatePath(state, operation.path);
    if ('to' in operation) invalidatePath(state, operation.to);
  }
  if ('errno' in result) {
    endFailed(state, active, result.errno);
  } else if ('kind' in result && result.kind === 'file') {
    active.file = result;
    const last = { index: result.chunkCount - 1, offset: 0, length: 0, data: '', after: 0 };
    const needsSize = operation.f !== 'stat' || operation.withoutSize !== true;
    active.pieces = result.chunkCount > 0 && needsSize ? [last] : [];
    advance(context, active);
  } else {
    endOk(state, active, result);
  }
}

function onChunkNotFound(context: ClientContext, active: ActiveOperation, message: ReplyOf<'chunk-not-found'>): void {
  if (active.file !== null && message.errno === 'EISDIR') {
    // A directory has replaced the file while `stat` was finding its size.
    restartOperation(context, active);
  } else if (!isReading(active) || message.errno !== 'EOF') {
    endFailed(context.state, active, message.errno === 'EOF' ? 'EINVAL' : message.errno);
  } else if (active.file !== null || isOtherFile(active, message.fileId)) {
    restartOperation(context, active);
  } else {
    endOk(context.state, active, resultOf(active));
  }
}

function onReadReply(
  context: ClientContext,
  active: ActiveOperation,
  call: Call,
  message: ReplyOf<'read-reply'>,
  server: NodeId,
): void {
  const { location } = active;
  const piece = active.pieces[active.position];
  if (location === null || piece === undefined) return;
  const { partialRead } = active;
  const data = partialRead === null ? message.data : joinPayloads([partialRead.data, message.data]);
  const servedVersion = Math.min(message.version, partialRead?.servedVersion ?? Infinity);
  if (data.length < Math.min(piece.length, message.chunkLength - piece.offset)) {
    // The next block of this replica is corrupt or unreadable. Another replica may have it.
    active.partialRead = { handle: location.handle, version: location.version, servedVersion, data };
    active.replicaCursor += 1;
    active.failures = 0;
    return;
  }
  if (partialRead !== null) context.host.probe.sometimes('barkfs/read-assembled');
  active.readPieces.push({
    handle: message.handle,
    index: piece.index,
    offset: piece.offset,
    length: data.length,
    server,
    cachedVersion: location.version,
    cacheAgeMicros: call.startedAtMicros - location.askedAt,
    servedVersion,
  });
  active.size = piece.index * context.state.options.chunkBytes + message.chunkLength;
  addReadData(active, data, piece.index >= location.chunkCount - 1);
}

function onMutationReply(
  context: ClientContext,
  active: ActiveOperation,
  call: Call,
  message: ReplyOf<'mutation-reply'>,
): void {
  const piece = active.pieces[active.position];
  if (piece === undefined) return;
  const index = active.location?.index ?? piece.index;
  switch (message.outcome) {
    case 'ok':
      active.mutationPieces.push({
        handle: message.handle,
        index,
        version: message.version,
        serial: message.serial,
        offset: message.offset,
        length: piece.data.length,
      });
      nextPiece(active);
      advance(context, active);
      break;
    case 'chunk-full':
      // The chunk was padded, so the record goes in the next one. The path may refer to a different file by now, so
      // have the master resolve it again.
      forgetLocation(context.state, active);
      context.state.cache.delete(cacheKey(active.path, index + 1));
      active.pieces[active.position] = { ...piece, index: index + 1, offset: 0, after: message.handle };
      active.failures = 0;
      active.failedVersion = 0;
      advance(context, active);
      break;
    case 'no-lease':
      retryWithNewLease(context, active, message.version);
      break;
    case 'failed':
      onPieceFailed(context, active, call);
      break;
    case 'no-space':
      // Serial number 0 means that the primary's own disk is full, so nothing was applied.
      if (message.serial === 0) active.changesInDoubt -= 1;
      active.lastError = 'ENOSPC';
      // The master will exclude the full server from the new lease, or reply that no server has space.
      retryWithNewLease(context, active, message.version);
      break;
  }
}

function retryWithNewLease(context: ClientContext, active: ActiveOperation, failedVersion: number): void {
  active.failedVersion = Math.max(active.failedVersion, failedVersion);
  forgetLocation(context.state, active);
  retry(context, active);
}
