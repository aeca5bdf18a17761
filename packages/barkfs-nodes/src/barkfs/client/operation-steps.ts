/** Sends an operation's requests, one at a time. */
import { backoffMicros, onceHeader, type Payload } from '@barksim/authoring/protocols';
import { allBlocks } from '../corrupt-blocks.ts';
import { NO_SERVER, type BarkfsMessage, type MutationData } from '../messages.ts';
import { withAttributesOf } from '../metadata/attributes.ts';
import { rackOf, type BarkfsOptions } from '../options.ts';
import { changesNamespace, type ClientOperation } from './client-operations.ts';
import type {
  ActiveOperation,
  CachedChunk,
  ClientContext,
  FileClientState,
  PlannedPiece,
} from './file-client-state.ts';
import { cacheKey, invalidatePath } from './location-cache.ts';
import { endFailed, endOk, giveUp, resultOf, sendRequest } from './operation-calls.ts';
import { hasValidNodes, sendOperatorRequest } from './operator-steps.ts';
import { addReadData, discardPieces, isOtherFile } from './pieces.ts';

/** The primary may be slow or its reply may get lost. Retrying is safe because the primary detects duplicates. */
const ATTEMPTS_PER_MUTATION = 2;

const WITHOUT_SESSION: readonly ClientOperation['f'][] = ['list', 'stat', 'read', 'verify', 'report', 'replace-master'];

/** Starts an operation and returns its id. */
export function startOperation(context: ClientContext, operation: ClientOperation): number {
  const { rules, state, host } = context;
  const id = state.nextOperation;
  state.nextOperation += 1;
  const isValid = hasValidNumbers(operation, state.options) && !rules.recordIsTooLong(operation, state.options);
  const timeoutMicros = (operation.f === 'stat' ? operation.timeoutMicros : undefined) ?? Infinity;
  const active: ActiveOperation = {
    id,
    operation,
    path: 'path' in operation ? operation.path : '',
    firstCall: state.caller.nextNumber,
    deadline: host.clock.monotonic() + Math.min(timeoutMicros, state.options.operationTimeoutMicros),
    call: 0,
    retryTimer: 0,
    pieces: isValid ? rules.planPieces(operation, state.options) : [],
    position: 0,
    location: null,
    failures: 0,
    lastError: 'EAGAIN',
    replicaCursor: host.random.int(0, 0xffff),
    failedVersion: 0,
    changesInDoubt: 0,
    fileId: 0,
    file: null,
    size: 0,
    partialRead: null,
    readData: '',
    readPieces: [],
    mutationPieces: [],
    report: null,
  };
  state.operations.set(id, active);
  if (isValid) advance(context, active);
  else endFailed(state, active, 'EINVAL');
  return id;
}

function hasValidNumbers(operation: ClientOperation, options: BarkfsOptions): boolean {
  if (!('path' in operation)) return hasValidNodes(operation, options);
  const { offset = 0, length = 0 } = operation as { readonly offset?: number; readonly length?: number };
  return [offset, length].every((number) => Number.isSafeInteger(number) && number >= 0);
}

/** Sends the next request, or ends the operation. */
export function advance(context: ClientContext, active: ActiveOperation): void {
  const { operation } = active;
  const isQuery = operation.f === 'list' || (operation.f === 'stat' && active.file === null);
  if (context.state.session === 0 && !WITHOUT_SESSION.includes(operation.f)) {
    sendRequest(context, active, (request) => ({ type: 'open-session', request }));
  } else if (changesNamespace(operation)) {
    active.changesInDoubt += 1;
    const { onlyIf } = operation;
    const change = withAttributesOf({ ...operation, ...(onlyIf && { onlyIf: { ...onlyIf } }) }, operation);
    const request = (number: number): BarkfsMessage => ({
      type: 'change-namespace',
      ...onceHeader(context.state.caller, context.state.session, number),
      change,
    });
    sendRequest(context, active, request);
  } else if (!('path' in operation)) {
    sendOperatorRequest(context, active, operation);
  } else if (isQuery) {
    const { f, path } = operation;
    sendRequest(context, active, (request) => ({ type: 'query-namespace', request, query: f, path }));
  } else {
    advancePiece(context, active);
  }
}

/** Whether the operation reads from chunks. That includes `stat`, which needs the last chunk's length. */
export function isReading({ operation }: ActiveOperation): boolean {
  return operation.f === 'read' || operation.f === 'stat';
}

function advancePiece(context: ClientContext, active: ActiveOperation): void {
  const { rules, state, host } = context;
  const piece = active.pieces[active.position];
  if (piece === undefined) {
    endOk(state, active, resultOf(active));
    return;
  }
  const reads = isReading(active);
  const cached = state.cache.get(cacheKey(active.path, piece.index));
  const isFresh =
    cached !== undefined &&
    rules.cacheIsFresh(cached, host.clock.monotonic(), state.options) &&
    rules.mayUseLocation(cached, active, state.options);
  if (cached === undefined || !isFresh || (!reads && cached.primary === NO_SERVER)) {
    locateChunk(context, active, piece);
  } else if (isOtherFile(active, cached.fileId)) {
    restartOperation(context, active);
  } else if (reads && cached.version === 0) {
    // This chunk is a hole in the file. It could be written at any time, so don't cache its location.
    state.cache.delete(cacheKey(active.path, piece.index));
    addReadData(active, '', false);
    advance(context, active);
  } else if (reads && needsLostBlock(piece, cached, state.options)) {
    state.cache.delete(cacheKey(active.path, piece.index));
    host.probe.sometimes('barkfs/lost-read-refused');
    endFailed(state, active, 'EIO');
  } else if (reads && cached.replicas.length === 0) {
    state.cache.delete(cacheKey(active.path, piece.index));
    retry(context, active);
  } else if (reads) {
    sendRead(context, active, piece, cached);
  } else {
    active.location = cached;
    if (piece.data.length > state.options.pushBytes) pushData(context, active, piece.data);
    else sendMutation(context, active, { data: piece.data });
  }
}

/** Whether a read touches a lost block. `stat` doesn't read any blocks, so it fails only if the whole chunk is lost. */
function needsLostBlock(
  { offset, length }: PlannedPiece,
  { lostBlocks, replicas }: CachedChunk,
  options: BarkfsOptions,
): boolean {
  if (lostBlocks.length === 0) return false;
  const blockBytes = options.checksumBlockBytes;
  const isRead = (block: number): boolean =>
    Math.max(offset, block * blockBytes) < Math.min(offset + length, (block + 1) * blockBytes);
  return lostBlocks.some(isRead) || (replicas.length === 0 && lostBlocks.length === allBlocks(options).length);
}

/** Restarts a read or write from its first chunk, because the path now refers to a different file. */
export function restartOperation(context: ClientContext, active: ActiveOperation): void {
  invalidatePath(context.state, active.path);
  discardPieces(active);
  advance(context, active);
}

/** Asks the master for a chunk's replicas (to read) or its primary (to write). */
function locateChunk(context: ClientContext, active: ActiveOperation, piece: PlannedPiece): void {
  const { index, after } = piece;
  const { path, failedVersion } = active;
  const following = active.pieces.length - active.position - 1;
  const request = (number: number): BarkfsMessage =>
    isReading(active)
      ? { type: 'find-locations', request: number, path, index, following, failedVersion }
      : { type: 'find-primary', request: number, path, index, after, failedVersion };
  sendRequest(context, active, request);
}

/** Sends a read. Each attempt tries the next replica, and once all have failed, the client refreshes the location. */
function sendRead(context: ClientContext, active: ActiveOperation, piece: PlannedPiece, location: CachedChunk): void {
  const { state } = context;
  const { primary, replicas, handle, version } = location;
  const isLeased = readsFromPrimary(state, location);
  active.location = location;
  if (active.partialRead?.handle !== handle || active.partialRead.version !== version) active.partialRead = null;
  const doneBytes = active.partialRead?.data.length ?? 0;
  const offset = piece.offset + doneBytes;
  const length = piece.length - doneBytes;
  const callee = isLeased ? primary : replicas[active.replicaCursor % replicas.length]!;
  const read = (request: number): BarkfsMessage => ({
    type: 'read',
    request,
    handle,
    version,
    offset,
    length,
    isLeased,
  });
  sendRequest(context, active, read, { callee, maxAttempts: 1 });
}

export function readsFromPrimary({ options }: FileClientState, { primary }: CachedChunk): boolean {
  return options.consistency === 'strict' && primary !== NO_SERVER;
}

/** Streams data to all replicas, along a chain that visits each rack only once (GFS §3.2). */
function pushData(context: ClientContext, active: ActiveOperation, data: Payload): void {
  const { options } = context.state;
  const [first, ...chain] = active.location!.replicas.toSorted(
    (left, right) => rackOf(options, left) - rackOf(options, right),
  );
  const pieceAt = (offset: number, request: number): BarkfsMessage => ({
    type: 'push-data',
    client: context.host.id,
    request,
    offset,
    data: data.slice(offset, offset + options.pushBytes),
    length: data.length,
    chain,
  });
  sendRequest(context, active, (number) => pieceAt(0, number), { callee: first!, maxAttempts: 1 });
  for (let offset = options.pushBytes; offset < data.length; offset += options.pushBytes) {
    context.host.send(first!, pieceAt(offset, active.call));
  }
}

/** Sends the current chunk's share of a write or append to that chunk's primary. */
export function sendMutation(context: ClientContext, active: ActiveOperation, data: MutationData): void {
  const { primary, handle, version } = active.location!;
  const { offset } = active.pieces[active.position]!;
  active.changesInDoubt += 1;
  const isAppend = active.operation.f === 'append';
  const request = (number: number): BarkfsMessage => {
    const once = onceHeader(context.state.caller, context.state.session, number);
    return isAppend
      ? { type: 'append', ...once, handle, version, ...data }
      : { type: 'write', ...once, handle, version, offset, ...data };
  };
  sendRequest(context, active, request, { callee: primary, maxAttempts: ATTEMPTS_PER_MUTATION });
}

/** Retries the operation's current chunk after a backoff, or gives up if the deadline has passed. */
export function retry(context: ClientContext, active: ActiveOperation, failures = 1): void {
  active.failures += failures;
  active.replicaCursor += 1;
  if (context.host.clock.monotonic() >= active.deadline) {
    giveUp(context, active);
    return;
  }
  active.retryTimer = context.host.after(backoffMicros(active.failures, context.host.random), {
    type: 'retry-operation',
    operation: active.id,
  });
}

export function onRetry(context: ClientContext, id: number): void {
  const active = context.state.operations.get(id);
  if (active === undefined) return;
  if (context.host.clock.monotonic() < active.deadline) advance(context, active);
  else giveUp(context, active);
}
