/**
 * Writes and record appends (docs/internals/barkfs.md, Writes).
 *
 * The primary doesn't wait for one mutation to complete before ordering the next. If a secondary misses a mutation, it
 * still applies later ones. The client that sent the missed mutation gets an error, and its retry repairs the replica.
 */
import type { NodeId } from '@barksim/authoring';
import { admitRequest, type Payload, type RepliesOf } from '@barksim/authoring/protocols';
import { zeroBytes } from '../bytes.ts';
import type { ChunkRequest, MutationKind, MutationOutcome, OrderedMutation, PeerMessage } from '../messages.ts';
import type {
  ChunkServerHost,
  HeldLease,
  MutationInFlight,
  RecentReply,
  Replica,
  ServerContext,
} from './chunk-server-state.ts';
import { takeData } from './push-buffer.ts';
import { releaseReads } from './reads.ts';
import { checksumsAfterWrite, writeData } from './replica-store.ts';

export type MutationRequest = Extract<ChunkRequest, { type: 'write' | 'append' }>;

/** Orders a mutation as primary, applies it, and forwards it to the secondaries. */
export function onMutationRequest(context: ServerContext, message: MutationRequest, client: NodeId): void {
  const { rules, state, host } = context;
  const replica = state.replicas.get(message.handle);
  const now = host.clock.monotonic();
  const lease = replica === undefined ? null : replica.lease;
  if (replica === undefined || lease === null || !rules.holdsLease(replica, message.version, now)) {
    host.probe.sometimes('barkfs/no-lease');
    replyToClient(client, message, { outcome: 'no-lease', serial: 0, offset: 0 }, host);
    return;
  }
  const known = repliesOf(lease, message.session);
  if (admitRequest(known, message) !== 'new') {
    repeatReply(known.replies.get(message.request) ?? null, client, message, host);
    return;
  }
  if (state.inFlight.length >= state.options.maxMutationsInProgress) {
    host.probe.sometimes('barkfs/mutation-postponed');
    host.send(client, { type: 'overloaded', request: message.request });
    return;
  }
  known.replies.set(message.request, null);
  state.inUse.add(message.handle);
  const planned = planMutation(context, replica, message);
  if (planned === undefined)
    return finishRequest(lease, client, message, { outcome: 'failed', serial: 0, offset: 0 }, host);
  const { kind, offset, data } = planned;
  const serial = replica.serial + 1;
  const applied = applyMutation(context, replica, { kind, serial, offset, data, asPrimary: true });
  if (applied !== 'applied') {
    const outcome = applied === 'no-space' ? 'no-space' : 'failed';
    finishRequest(lease, client, message, { outcome, serial: 0, offset: 0 }, host);
    return;
  }
  const { handle, version, pushed } = message;
  const forwarded = pushed === undefined || kind === 'pad' ? { data } : { data: '', pushed };
  const mutation: OrderedMutation = { handle, version, serial, kind, offset, ...forwarded };
  for (const secondary of lease.secondaries) {
    host.send(secondary, { type: 'mutation', mutation });
  }
  const inFlight: MutationInFlight = {
    client,
    session: message.session,
    request: message.request,
    handle,
    version,
    serial,
    kind,
    offset,
    index: replica.changedIndex,
    waitingFor: [host.id, ...lease.secondaries],
    startedAt: now,
  };
  state.inFlight.push(inFlight);
}

interface PlannedMutation {
  readonly kind: MutationKind;
  readonly offset: number;
  readonly data: Payload;
}

/** Decides what to write for a request, and where. Returns undefined if data that the client sent ahead is missing. */
function planMutation(context: ServerContext, replica: Replica, message: MutationRequest): PlannedMutation | undefined {
  const { rules, state, host } = context;
  const data = takeData(state, message);
  if (data === undefined) return undefined;
  if (message.type === 'write') return { kind: 'write', offset: message.offset, data };
  const offset = replica.length;
  if (rules.recordFits(replica, data, state.options)) return { kind: 'append', offset, data };
  host.probe.sometimes('barkfs/pad-over');
  return { kind: 'pad', offset, data: zeroBytes(state.options.chunkBytes - offset) };
}

interface MutationToApply extends PlannedMutation {
  readonly serial: number;
  readonly asPrimary: boolean;
}

function applyMutation(
  context: ServerContext,
  replica: Replica,
  mutation: MutationToApply,
): 'applied' | 'corrupt' | 'no-space' {
  const { state } = context;
  const { serial, offset, data } = mutation;
  const checksums = checksumsAfterWrite(context, replica, offset, data);
  if (checksums === undefined) return 'corrupt';
  const previous = state.lastMutation;
  // Set before the write. If a fault stops the handler during the write, observers still know what was written.
  state.mutationCount += 1;
  state.lastMutation = {
    handle: replica.handle,
    version: replica.version,
    serial,
    kind: mutation.kind,
    offset,
    length: data.length,
    asPrimary: mutation.asPrimary,
  };
  if (writeData(context, replica, mutation, checksums)) return 'applied';
  state.mutationCount -= 1;
  state.lastMutation = previous;
  return 'no-space';
}

/** Applies a mutation as secondary. Sends the ack once it is durable. */
export function onMutation(context: ServerContext, mutation: OrderedMutation, primary: NodeId): void {
  const { rules, state, host } = context;
  const replica = state.replicas.get(mutation.handle);
  const { handle, version, kind, serial } = mutation;
  const ack = (applied: boolean, diskIsFull = false): PeerMessage => ({
    type: 'mutation-ack',
    handle,
    version,
    serial,
    applied,
    diskIsFull,
  });
  const data = takeData(state, mutation);
  if (replica === undefined || data === undefined || !rules.acceptsMutation(replica, mutation)) {
    if (replica !== undefined && mutation.version < replica.version) {
      host.probe.sometimes('barkfs/fenced-mutation-refused');
    }
    host.send(primary, ack(false));
    return;
  }
  const offset = rules.secondaryOffset(replica, mutation);
  if (offset > replica.length) host.probe.sometimes('barkfs/secondary-gap-filled');
  const result = applyMutation(context, replica, { kind, serial, offset, data, asPrimary: false });
  if (result === 'applied') {
    host.sendWhenDurable(primary, ack(true));
  } else {
    host.send(primary, ack(false, result === 'no-space'));
  }
}

/** Records a secondary's ack. Replies to the client after the last ack or the first error. */
export function onMutationAck(
  context: ServerContext,
  message: Extract<PeerMessage, { type: 'mutation-ack' }>,
  secondary: NodeId,
): void {
  const position = context.state.inFlight.findIndex(
    (other) => other.handle === message.handle && other.version === message.version && other.serial === message.serial,
  );
  const inFlight = context.state.inFlight[position];
  if (inFlight === undefined) return;
  if (!message.applied) {
    context.state.inFlight.splice(position, 1);
    fail(context, inFlight, message.diskIsFull ? 'no-space' : 'failed');
    return;
  }
  noteApplied(context, inFlight, secondary);
}

/** Records that the primary's own log is durable up to `index`, which counts as its ack for those mutations. */
export function onOwnMutationsDurable(context: ServerContext, index: number): void {
  for (const inFlight of context.state.inFlight.slice()) {
    if (inFlight.index <= index) noteApplied(context, inFlight, context.host.id);
  }
}

function noteApplied(context: ServerContext, inFlight: MutationInFlight, server: NodeId): void {
  inFlight.waitingFor = inFlight.waitingFor.filter((other) => other !== server);
  if (!context.rules.isComplete(inFlight)) return;
  context.state.inFlight = context.state.inFlight.filter((other) => other !== inFlight);
  finishInFlight(context, inFlight, inFlight.kind === 'pad' ? 'chunk-full' : 'ok');
}

/** Fails the mutations that weren't acknowledged in time. */
export function failTimedOutMutations(context: ServerContext): void {
  const { state, host } = context;
  const now = host.clock.monotonic();
  const late = state.inFlight.filter((other) => now - other.startedAt > state.options.mutationTimeoutMicros);
  if (late.length === 0) return;
  state.inFlight = state.inFlight.filter((other) => now - other.startedAt <= state.options.mutationTimeoutMicros);
  for (const inFlight of late) fail(context, inFlight, 'failed');
}

function fail(context: ServerContext, inFlight: MutationInFlight, outcome: MutationOutcome): void {
  context.host.probe.sometimes('barkfs/mutation-failed');
  finishInFlight(context, inFlight, outcome);
}

function finishInFlight(context: ServerContext, inFlight: MutationInFlight, outcome: MutationOutcome): void {
  const { handle, version, client, serial, offset } = inFlight;
  const lease = context.state.replicas.get(handle)?.lease ?? null;
  finishRequest(lease?.version === version ? lease : null, client, inFlight, { outcome, serial, offset }, context.host);
  if (lease?.version !== version) return;
  if (outcome !== 'ok' && outcome !== 'chunk-full') lease.hasFailed = true;
  releaseReads(context, handle, lease);
}

interface RequestInfo {
  readonly session: number;
  readonly request: number;
  readonly handle: number;
  readonly version: number;
}

function finishRequest(
  lease: HeldLease | null,
  client: NodeId,
  request: RequestInfo,
  reply: RecentReply,
  host: ChunkServerHost,
): void {
  const replies = lease?.requests.get(request.session)?.replies;
  if (replies?.has(request.request)) replies.set(request.request, reply);
  replyToClient(client, request, reply, host);
}

/** Resends the reply to a duplicate request, in case it was lost, unless the mutation is still in progress. */
function repeatReply(reply: RecentReply | null, client: NodeId, message: MutationRequest, host: ChunkServerHost): void {
  host.probe.sometimes('barkfs/duplicate-request-recognised');
  if (reply !== null) replyToClient(client, message, reply, host);
}

/** Returns the replies that are cached for a client session under this lease. */
function repliesOf(lease: HeldLease, session: number): RepliesOf<RecentReply | null> {
  let known = lease.requests.get(session);
  if (known === undefined) {
    known = { firstOpen: 0, replies: new Map() };
    lease.requests.set(session, known);
  }
  return known;
}

function replyToClient(client: NodeId, request: RequestInfo, reply: RecentReply, host: ChunkServerHost): void {
  const { outcome, serial, offset } = reply;
  const { handle, version } = request;
  host.send(client, { type: 'mutation-reply', request: request.request, outcome, handle, version, serial, offset });
}
