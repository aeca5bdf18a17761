/** Snapshots and log compaction (§7). */
import type { NodeId } from '@barksim/authoring';
import { serveAwaitedReads } from '../reads/follower-reads.ts';
import type { RaftCore } from '../core.ts';
import { endRepairIfDone } from '../recovery/damaged-log.ts';
import { termAt } from '../log.ts';
import { forgetConfigurationsBefore, onSnapshotInstalled } from '../membership/in-force.ts';
import type { InstallSnapshot, Snapshot } from '../messages.ts';
import { becomeFollower, followLeader, restartElectionTimer } from '../roles.ts';
import { copyExpiry, copySessions } from '../sessions.ts';
import { removePiecesBefore, splitSnapshot, writePiece, type SnapshotHead } from './snapshot-pieces.ts';
import type { RaftState } from '../state.ts';
import type { RaftHost } from '../storage.ts';
import { compactLog, cutLog, replaceLogBySnapshot, writeSnapshot } from '../storage.ts';

/** A received snapshot that is being written to disk, and the leader that is waiting for its ack. */
export interface AwaitedInstall {
  readonly snapshot: Snapshot;
  readonly term: number;
  readonly memberSession: number;
  readonly leader: NodeId;
}

export function takeSnapshotIfDue(core: RaftCore, state: RaftState, host: RaftHost): void {
  if (state.awaitedInstall !== null || !core.rules.isSnapshotDue(state) || state.unfinishedSnapshot !== undefined)
    return;
  const snapshot: Snapshot = {
    lastIndex: state.lastApplied,
    lastTerm: termAt(state, state.lastApplied),
    configuration: core.rules.configurationAsOf(state, state.lastApplied),
    sessions: core.rules.sessionsForSnapshot(state),
    expiry: core.rules.expiryForSnapshot(state),
    machine: core.machine.snapshot(state.machine),
  };
  const split = splitSnapshot(snapshot, core.machine.snapshotLists ?? [], state.options.snapshotPieceItems ?? 0);
  if (split === undefined) return finishSnapshot(state, snapshot, host);
  state.unfinishedSnapshot = split;
  continueSnapshot(state, snapshot.lastIndex, 0, host);
}

/** Writes the next piece of a large snapshot, or finishes the snapshot once all its pieces are durable. */
export function continueSnapshot(state: RaftState, index: number, durablePieces: number, host: RaftHost): void {
  const split = state.unfinishedSnapshot;
  if (split?.head.lastIndex !== index) return;
  if (durablePieces < split.pieces.length) {
    writePiece(host.disk, split, durablePieces);
    host.whenDurable({ type: 'snapshot-durable', index, pieces: durablePieces + 1 });
    return;
  }
  host.probe.sometimes('raft/snapshot-in-pieces');
  state.unfinishedSnapshot = undefined;
  finishSnapshot(state, split.head, host);
}

function finishSnapshot(state: RaftState, head: SnapshotHead, host: RaftHost): void {
  state.snapshotIndex = head.lastIndex;
  forgetConfigurationsBefore(state, head.configuration);
  writeSnapshot(head, host);
  if (state.options.awaitsDurableSnapshots || head.pieceCount !== undefined) awaitDurability(head.lastIndex, host);
}

/** Requests a notification when the snapshot up to `index` is durable. */
export function awaitDurability(index: number, host: RaftHost): void {
  host.whenDurable({ type: 'snapshot-durable', index });
}

export function onSnapshotDurable(core: RaftCore, state: RaftState, index: number, host: RaftHost): void {
  if (index > state.durableSnapshotIndex) state.durableSnapshotIndex = index;
  if (core.machine.snapshotLists !== undefined) removePiecesBefore(host.disk, index);
  if (state.cutsLogFrom > 0) cutLog(state, host);
  const { awaitedInstall } = state;
  if (awaitedInstall !== null && awaitedInstall.snapshot.lastIndex === index)
    finishInstall(core, state, awaitedInstall, host);
  compactAppliedLog(core, state, state.lastApplied, host);
}

function finishInstall(core: RaftCore, state: RaftState, awaited: AwaitedInstall, host: RaftHost): void {
  const { snapshot, term, memberSession, leader } = awaited;
  state.awaitedInstall = null;
  if (core.rules.isSnapshotNewer(state, snapshot)) {
    install(core, state, snapshot, host);
    // The node may have started an election in the meantime, but the snapshot's configuration may not include it
    // (dissertation 4.2.2).
    if (state.role !== 'leader' && !core.rules.mayStartElection(state)) becomeFollower(state, host);
  } else {
    state.snapshotIndex = snapshot.lastIndex;
  }
  host.probe.sometimes('raft/installed-when-durable');
  if (term === state.currentTerm) replyToSnapshot(state, snapshot.lastIndex, memberSession, leader, host);
}

/** Removes entries that are no longer needed. `appliedBefore` is what `lastApplied` was before the current event. */
export function compactAppliedLog(core: RaftCore, state: RaftState, appliedBefore: number, host: RaftHost): void {
  const covered = Math.min(core.rules.compactionIndex(state, appliedBefore), core.rules.coveringSnapshotIndex(state));
  if (covered <= state.baseIndex) return;
  const index = Math.min(covered, heldForTransfers(state));
  if (index > state.baseIndex) compactLog(state, index, host);
}

/**
 * Returns the last index that may be compacted during chunked snapshot transfers. Each follower will need the entries
 * after the snapshot that it is receiving.
 */
function heldForTransfers(state: RaftState): number {
  if (state.options.snapshotChunkBytes === 0 || state.role !== 'leader') return state.lastApplied;
  let held = state.lastApplied;
  for (const peer of state.peers) {
    const outgoing = state.outgoing[peer]!;
    if (outgoing !== null && outgoing.lastIndex < held) held = outgoing.lastIndex;
  }
  return Math.max(held, state.lastApplied - state.options.maxEntriesHeldForTransfer);
}

export function onInstallSnapshot(
  core: RaftCore,
  state: RaftState,
  message: InstallSnapshot,
  leader: NodeId,
  host: RaftHost,
): void {
  const { snapshot, memberSession } = message;
  if (core.rules.isStaleLeader(state, message.term)) {
    replyToSnapshot(state, 0, memberSession, leader, host);
    return;
  }
  followLeader(core, state, message.term, leader, host);
  restartElectionTimer(state, host);
  acceptSnapshot(core, state, snapshot, memberSession, leader, host);
}

/** Installs a snapshot from the leader if it is newer than the node's state, and acknowledges it. */
export function acceptSnapshot(
  core: RaftCore,
  state: RaftState,
  snapshot: Snapshot,
  memberSession: number,
  leader: NodeId,
  host: RaftHost,
): void {
  // A newer snapshot is already being written, and will be acknowledged once it is durable.
  if (core.rules.isObsoleteSnapshot(state, snapshot)) return;
  if (core.rules.isSnapshotNewer(state, snapshot)) {
    // Abandon any older local snapshot that is still being written, so that it can't overwrite this one.
    state.unfinishedSnapshot &&= undefined;
    const isAwaited = state.awaitedInstall?.snapshot.lastIndex === snapshot.lastIndex;
    if (!isAwaited) writeSnapshot(snapshot, host);
    if (state.options.awaitsDurableSnapshots) {
      state.awaitedInstall = { snapshot, term: state.currentTerm, memberSession, leader };
      if (!isAwaited) awaitDurability(snapshot.lastIndex, host);
      return;
    }
    install(core, state, snapshot, host);
  }
  replyToSnapshot(state, snapshot.lastIndex, memberSession, leader, host);
}

/** Tells the leader that the node has everything up to `matchIndex`. */
export function replyToSnapshot(
  state: RaftState,
  matchIndex: number,
  memberSession: number,
  leader: NodeId,
  host: RaftHost,
): void {
  host.sendWhenDurable(leader, { type: 'snapshot-reply', term: state.currentTerm, matchIndex, memberSession });
}

/**
 * Replaces the node's state with the snapshot (figure 13, rules 5 to 8). The snapshot has already been written, so a
 * crash can't lose both the snapshot and the log.
 */
function install(core: RaftCore, state: RaftState, snapshot: Snapshot, host: RaftHost): void {
  if (core.rules.keepsEntriesAfter(state, snapshot)) {
    host.probe.sometimes('raft/snapshot-installed-before-log');
    if (snapshot.lastIndex > state.baseIndex) compactLog(state, snapshot.lastIndex, host);
  } else {
    host.probe.sometimes('raft/snapshot-installed');
    replaceLogBySnapshot(state, snapshot, host);
  }
  state.snapshotIndex = snapshot.lastIndex;
  onSnapshotInstalled(core, state, snapshot);
  state.commitIndex = snapshot.lastIndex;
  state.lastApplied = snapshot.lastIndex;
  if (state.repairIndex !== 0) endRepairIfDone(core, state, host);
  state.sessions = copySessions(snapshot.sessions);
  if (snapshot.expiry !== undefined) state.expiry = copyExpiry(snapshot.expiry);
  state.machine = core.machine.restore(snapshot.machine);
  if (state.awaitedReads.length > 0) serveAwaitedReads(core, state, host);
}
