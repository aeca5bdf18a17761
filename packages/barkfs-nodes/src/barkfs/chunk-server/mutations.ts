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
import type { ChunkServerRules } from './chunk-server-rules.ts';
import type {
  ChunkServerHost,
  ChunkServerState,
  HeldLease,
  MutationInFlight,
  RecentReply,
  Replica,
} from './chunk-server-state.ts';
import { takeData } from './push-buffer.ts';
import { releaseReads } from './reads.ts';
import { checksumsAfterWrite, writeData } from './replica-store.ts';

export type MutationRequest = Extract<ChunkRequest, { type: 'write' | 'append' }>;

/** Orders a mutation as primary, applies it, and forwards it to the secondaries. */
export function onMutationRequest(
  rules: ChunkServerRules,
  state: ChunkServerState,
  message: MutationRequest,
  client: NodeId,
  host: ChunkServerHost,
): void {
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
  const planned = planMutation(rules, state, replica, message, host);
  if (planned === undefined)
    return finishRequest(lease, client, message, { outcome: 'failed', serial: 0, offset: 0 }, host);
  const { kind, offset, data } = planned;
  const serial = replica.serial + 1;
  const applied = applyMutation(rules, state, replica, { kind, serial, offset, data, asPrimary: true }, host);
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
function planMutation(
  rules: ChunkServerRules,
  state: ChunkServerState,
  replica: Replica,
  message: MutationRequest,
  host: ChunkServerHost,
): PlannedMutation | undefined {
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
  rules: ChunkServerRules,
  state: ChunkServerState,
  replica: Replica,
  mutation: MutationToApply,
  host: ChunkServerHost,
): 'applied' | 'corrupt' | 'no-space' {
  const { serial, offset, data } = mutation;
  const checksums = checksumsAfterWrite(rules, state, replica, offset, data, host);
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
  if (writeData(state, replica, serial, offset, data, checksums, host)) return 'applied';
  state.mutationCount -= 1;
  state.lastMutation = previous;
  return 'no-space';
}

/** Applies a mutation as secondary. Sends the ack once it is durable. */
export function onMutation(
  rules: ChunkServerRules,
  state: ChunkServerState,
  mutation: OrderedMutation,
  primary: NodeId,
  host: ChunkServerHost,
): void {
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
  const result = applyMutation(rules, state, replica, { kind, serial, offset, data, asPrimary: false }, host);
  if (result === 'applied') {
    host.sendWhenDurable(primary, ack(true));
  } else {
    host.send(primary, ack(false, result === 'no-space'));
  }
}

/** Records a secondary's ack. Replies to the client after the last ack or the first error. */
export function onMutationAck(
  rules: ChunkServerRules,
  state: ChunkServerState,
  message: Extract<PeerMessage, { type: 'mutation-ack' }>,
  secondary: NodeId,
  host: ChunkServerHost,
): void {
  const position = state.inFlight.findIndex(
    (other) => other.handle === message.handle && other.version === message.version && other.serial === message.serial,
  );
  const inFlight = state.inFlight[position];
  if (inFlight === undefined) return;
  if (!message.applied) {
    state.inFlight.splice(position, 1);
    fail(state, inFlight, message.diskIsFull ? 'no-space' : 'failed', host);
    return;
  }
  noteApplied(rules, state, inFlight, secondary, host);
}

/** Records that the primary's own log is durable up to `index`, which counts as its ack for those mutations. */
export function onOwnMutationsDurable(
  rules: ChunkServerRules,
  state: ChunkServerState,
  index: number,
  host: ChunkServerHost,
): void {
  for (const inFlight of state.inFlight.slice()) {
    if (inFlight.index <= index) noteApplied(rules, state, inFlight, host.id, host);
  }
}

function noteApplied(
  rules: ChunkServerRules,
  state: ChunkServerState,
  inFlight: MutationInFlight,
  server: NodeId,
  host: ChunkServerHost,
): void {
  inFlight.waitingFor = inFlight.waitingFor.filter((other) => other !== server);
  if (!rules.isComplete(inFlight)) return;
  state.inFlight = state.inFlight.filter((other) => other !== inFlight);
  succeed(state, inFlight, host);
}

/** Fails the mutations that weren't acknowledged in time. */
export function failTimedOutMutations(state: ChunkServerState, host: ChunkServerHost): void {
  const now = host.clock.monotonic();
  const late = state.inFlight.filter((other) => now - other.startedAt > state.options.mutationTimeoutMicros);
  if (late.length === 0) return;
  state.inFlight = state.inFlight.filter((other) => now - other.startedAt <= state.options.mutationTimeoutMicros);
  for (const inFlight of late) fail(state, inFlight, 'failed', host);
}

function succeed(state: ChunkServerState, inFlight: MutationInFlight, host: ChunkServerHost): void {
  finishInFlight(state, inFlight, inFlight.kind === 'pad' ? 'chunk-full' : 'ok', host);
}

function fail(
  state: ChunkServerState,
  inFlight: MutationInFlight,
  outcome: MutationOutcome,
  host: ChunkServerHost,
): void {
  host.probe.sometimes('barkfs/mutation-failed');
  finishInFlight(state, inFlight, outcome, host);
}

function finishInFlight(
  state: ChunkServerState,
  inFlight: MutationInFlight,
  outcome: MutationOutcome,
  host: ChunkServerHost,
): void {
  const { handle, version, client, serial, offset } = inFlight;
  const lease = state.replicas.get(handle)?.lease ?? null;
  finishRequest(lease?.version === version ? lease : null, client, inFlight, { outcome, serial, offset }, host);
  if (lease?.version !== version) return;
  if (outcome !== 'ok' && outcome !== 'chunk-full') lease.hasFailed = true;
  releaseReads(state, handle, lease, host);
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
