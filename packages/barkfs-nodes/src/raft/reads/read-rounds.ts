/**
 * Linearizable reads that bypass the log: ReadIndex (dissertation 6.4) and leader leases (6.4.1).
 *
 * To serve reads, the leader starts a read round, in which it asks all peers to confirm its leadership. Once a majority
 * has confirmed, it serves the reads that arrived before the round began. Reads that arrive during a round share the
 * next one.
 *
 * In lease mode, the leader also starts a round with every heartbeat. A confirmed round renews the lease. While the
 * lease is valid, reads are served without a round.
 */
import type { NodeId } from '@barksim/authoring';
import type { Typed } from '@barksim/authoring/protocols';
import type { RaftCore } from '../core.ts';
import { SERVICE, type ReadIndexRequest, type ReadRound, type ReadRoundReply } from '../messages.ts';
import { moveToTerm } from '../roles.ts';
import type { PendingRead, RaftState } from '../state.ts';
import type { RaftHost } from '../storage.ts';

/** Clears the leadership confirmations and the read lease when a node becomes leader. */
export function beginReadRounds(state: RaftState): void {
  for (let node = 0; node < state.options.clusterSize; node += 1) state.answeredRounds[node] = 0;
  state.leaseRound = 0;
  state.leaseUntilMicros = 0;
  state.isLeaseRevoked = false;
}

/**
 * Handles a read from a client, or from a follower on behalf of a client. Ignores it until the leader has committed an
 * entry of its own term; the client retries.
 */
export function admitRead(
  core: RaftCore,
  state: RaftState,
  asked: Omit<PendingRead, 'index' | 'round'>,
  host: RaftHost,
): void {
  if (!core.rules.mayServeReads(state)) return;
  const { asker, client, session, sequence, command } = asked;
  const round = core.rules.roundOfRead(state);
  const read: PendingRead = { asker, client, session, sequence, command, index: state.commitIndex, round };
  if (state.options.readMode === 'lease' && core.rules.holdsLease(state, host.clock.monotonic())) {
    host.probe.sometimes('raft/lease-read');
    answerRead(core, state, read, host);
    return;
  }
  if (!addRead(core, state, read)) return;
  if (!isRoundInProgress(state)) startReadRound(core, state, host);
  else confirmReads(core, state, host);
}

/**
 * Adds a read to `pendingReads`, which holds at most one read per client. Returns false for a retry or a stale copy.
 * Reads on behalf of the `LeaderProgram` are never deduplicated.
 *
 * A retry keeps its original round and index. Otherwise, a client that retries faster than rounds complete would never
 * get a reply. The reply goes to the node that sent the last retry.
 */
function addRead(core: RaftCore, state: RaftState, read: PendingRead): boolean {
  const { pendingReads } = state;
  if (read.client === SERVICE) {
    pendingReads.push(read);
    return true;
  }
  for (let i = 0; i < pendingReads.length; i += 1) {
    const known = pendingReads[i]!;
    if (known.client !== read.client) continue;
    if (core.rules.isLateCopy(read, known)) return false;
    const isKnown = known.session === read.session && known.sequence === read.sequence;
    pendingReads[i] = isKnown ? { ...read, round: known.round, index: known.index } : read;
    return !isKnown;
  }
  pendingReads.push(read);
  return true;
}

/** Whether any pending read is waiting for a leadership check that has already started. */
function isRoundInProgress(state: RaftState): boolean {
  for (let i = 0; i < state.pendingReads.length; i += 1)
    if (state.pendingReads[i]!.round <= state.readRound) return true;
  return false;
}

export function startReadRound(core: RaftCore, state: RaftState, host: RaftHost): void {
  state.readRound += 1;
  state.answeredRounds[state.self] = state.readRound;
  if (state.options.readMode === 'lease' && state.leaseRound === 0) {
    state.leaseRound = state.readRound;
    state.leaseRoundAtMicros = host.clock.monotonic();
  }
  const message: ReadRound = { type: 'read-round', term: state.currentTerm, round: state.readRound };
  for (const peer of state.peers) host.send(peer, message);
  confirmReads(core, state, host);
}

export function onReadRoundReply(
  core: RaftCore,
  state: RaftState,
  reply: ReadRoundReply,
  peer: NodeId,
  host: RaftHost,
): void {
  const meaning = core.rules.meaningOfRoundReply(state, reply);
  if (meaning === 'later-term') moveToTerm(core, state, reply.term, host);
  if (meaning !== 'confirmed') return;
  state.contacts[peer] = true;
  if (reply.round <= state.answeredRounds[peer]!) return;
  state.answeredRounds[peer] = reply.round;
  confirmReads(core, state, host);
}

/** Serves the reads for which a majority has confirmed leadership. Starts another check for the rest if needed. */
function confirmReads(core: RaftCore, state: RaftState, host: RaftHost): void {
  const confirmed = core.rules.confirmedRound(state);
  if (state.leaseRound !== 0 && state.leaseRound <= confirmed) {
    state.leaseUntilMicros = state.leaseRoundAtMicros + core.rules.leaseMicros(state.options);
    state.leaseRound = 0;
  }
  const { pendingReads } = state;
  let kept = 0;
  for (let i = 0; i < pendingReads.length; i += 1) {
    const read = pendingReads[i]!;
    if (!core.rules.isReadConfirmed(read, confirmed)) {
      pendingReads[kept] = read;
      kept += 1;
      continue;
    }
    host.probe.sometimes('raft/read-index-read');
    answerRead(core, state, read, host);
  }
  pendingReads.length = kept;
  if (kept > 0 && !isRoundInProgress(state)) startReadRound(core, state, host);
}

/** Replies to a confirmed read. It needn't wait for `index`, because the leader applies entries as it commits them. */
function answerRead(core: RaftCore, state: RaftState, read: PendingRead, host: RaftHost): void {
  const { asker, client, session, sequence, index } = read;
  if (client === SERVICE) {
    core.service!.onConfirmed(state, read.command as Typed, asker, host);
    return;
  }
  if (asker !== client) {
    host.send(asker, { type: 'read-index-reply', client, session, sequence, index });
    return;
  }
  const result = core.machine.read(state.machine, read.command);
  host.send(client, { type: 'client-reply', session, sequence, result });
}

/** Handles a ReadIndex request from a follower. A node that is not the leader does not reply; the client retries. */
export function onReadIndexRequest(
  core: RaftCore,
  state: RaftState,
  request: ReadIndexRequest,
  follower: NodeId,
  host: RaftHost,
): void {
  if (state.role !== 'leader') return;
  const { client, session, sequence } = request;
  admitRead(core, state, { asker: follower, client, session, sequence, command: null }, host);
}
