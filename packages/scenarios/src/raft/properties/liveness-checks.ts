/**
 * Checks that, once faults have stopped, there is no livelock, the leader is stable, all members rejoin, membership
 * changes complete and logs stay short. None of this is guaranteed while faults are active.
 */
import { formatMicros, type Micros, type NodeId } from '@barksim/authoring';
import { isJoint, type RaftMessage, type RaftState } from '@barksim/barkfs-nodes/raft';
import { hasCorruptCell, hasLostDisk } from './observed/disk-state.ts';
import type { RaftEvent, RaftRun } from './observed/raft-event.ts';
import {
  BOUNDED_GROWTH,
  JOINT_LEFT,
  MEMBERS_REJOIN,
  NO_LIVELOCK,
  RECONFIGURATION_COMPLETES,
  STABLE_LEADER,
} from './property-names.ts';

/**
 * A follower is considered livelocked once it has rejected this many AppendEntries in a row, or been sent this many
 * snapshots, over at least half of `catchUpMicros`.
 */
const LIVELOCK_REPETITIONS = 20;

/** Extra entries allowed over the log length limit, since leaders also append no-op and configuration entries. */
const EXTRA_LOG_ENTRIES = 100;

export interface Repetition {
  count: number;
  sinceMicros: Micros;
}

/** The highest snapshot offset that a follower has acknowledged in `term`. */
export interface SnapshotProgress {
  term: number;
  offset: number;
}

/** Counts a message toward `LIVELOCK_REPETITIONS`. Must only be called once faults have stopped. */
export function checkNoLivelock(run: RaftRun, from: NodeId, to: NodeId, message: RaftMessage): void {
  switch (message.type) {
    case 'append-reply':
      // Every node accepts a keep-alive, which matches at index 0.
      run.memory.hasAccepted[from] ||= message.success && message.matchIndex > 0;
      if (message.success) onAccepted(run, from);
      else onRejected(run, from, to, message.term);
      break;
    case 'entries-lost':
      onRejected(run, from, to, message.term);
      break;
    case 'install-snapshot':
      onRepeated(run, run.memory.snapshots[to]!, to, 'received a snapshot');
      break;
    case 'snapshot-chunk-reply':
      onChunkReply(run, from, message.term, message.nextOffset);
      break;
    case 'snapshot-reply':
      run.memory.snapshotProgress[from]!.offset = 0;
      if (message.matchIndex > 0) onAccepted(run, from);
      break;
    default:
  }
}

function onAccepted({ memory }: RaftRun, node: NodeId): void {
  memory.rejections[node]!.count = 0;
  memory.snapshots[node]!.count = 0;
}

/** Counts only new bytes as progress, because one leader's transfer could otherwise start over forever. */
function onChunkReply(run: RaftRun, node: NodeId, term: number, offset: number): void {
  const progress = run.memory.snapshotProgress[node]!;
  if (offset <= (term === progress.term ? progress.offset : 0)) return;
  progress.term = term;
  progress.offset = offset;
  run.memory.hasAccepted[node] = true;
  onAccepted(run, node);
}

/** Counts a follower's rejection of AppendEntries, unless the follower and leader are in different terms. */
function onRejected(run: RaftRun, from: NodeId, to: NodeId, term: number): void {
  if ((run.view.stateOf(to) as RaftState).currentTerm === term)
    onRepeated(run, run.memory.rejections[from]!, from, 'rejected entries');
}

function onRepeated({ options, view, report }: RaftRun, repetition: Repetition, node: NodeId, what: string): void {
  // Some scenarios leave a node down or wipe its disk.
  if (!view.isUp(node) || (view.stateOf(node) as RaftState).isRetired) return;
  const { nowMicros } = view;
  if (repetition.count === 0) repetition.sinceMicros = nowMicros;
  repetition.count += 1;
  const duration = nowMicros - repetition.sinceMicros;
  if (repetition.count < LIVELOCK_REPETITIONS || duration < options.catchUpMicros / 2) return;
  report.violation(
    NO_LIVELOCK,
    `once faults have stopped, ${view.nameOf(node)} accepts what its leader sends`,
    `it ${what} ${repetition.count} times in a row, for ${formatMicros(duration)}`,
    [node],
  );
}

export function checkStableLeader(event: RaftEvent): void {
  const { node, state, options, memory, view, report } = event;
  if (view.nowMicros < options.stableFromMicros) return;
  if (memory.stableTerm < 0) memory.stableTerm = latestLeaderTerm(event, node);
  if (memory.stableTerm < 0) {
    memory.stableTerm = state.currentTerm;
    return;
  }
  report.violation(
    STABLE_LEADER,
    `the leader of term ${memory.stableTerm} stays leader, because no fault affects it`,
    `${view.nameOf(node)} became leader of term ${state.currentTerm}`,
    [node],
  );
}

function latestLeaderTerm({ options, view }: RaftRun, except: NodeId): number {
  let term = -1;
  for (let node = 0; node < options.clusterSize; node += 1) {
    const state: RaftState = view.stateOf(node);
    if (node !== except && state.role === 'leader') term = Math.max(term, state.currentTerm);
  }
  return term;
}

/** Checks membership changes and log lengths. `quietIndex` is the highest committed index when faults stopped. */
export function checkFinalLiveness(run: RaftRun, quietIndex: number): void {
  const { options, view } = run;
  for (let node = 0; node < options.clusterSize; node += 1) {
    if (!view.isUp(node)) continue;
    const state: RaftState = view.stateOf(node);
    if (state.role === 'leader') checkMembershipChange(run, node, state, quietIndex);
    checkLogLength(run, node, state);
  }
}

/** Checks what `raft/recovery` leaves out: the members whose logs were damaged. */
export function checkMembersRejoined(run: RaftRun, quietIndex: number): void {
  // An idle cluster has replicated nothing since faults stopped.
  if (!run.memory.isQuiet) return;
  for (let node = 0; node < run.options.clusterSize; node += 1) {
    if (!run.view.isUp(node)) continue;
    const { role, commitIndex, configurationIndex, peers }: RaftState = run.view.stateOf(node);
    // A deposed leader's members may be outdated, and a new member may not have had time to reply.
    const isSettled = commitIndex > quietIndex && configurationIndex <= quietIndex;
    if (role === 'leader' && isSettled) for (const peer of peers) checkRejoined(run, peer);
  }
}

function checkRejoined({ view, memory, report }: RaftRun, node: NodeId): void {
  const isStuck = view.isUp(node) ? !memory.hasAccepted[node] : view.hasStoppedItself(node);
  if (!isStuck || hasLostDisk(view, node) || hasCorruptCell(view, node)) return;
  const seen = view.isUp(node) ? 'it has accepted no entries' : 'it has stopped by itself';
  report.violation(MEMBERS_REJOIN, `${view.nameOf(node)} rejoins the cluster once faults have stopped`, seen, [node]);
}

function checkMembershipChange({ view, report }: RaftRun, leader: NodeId, state: RaftState, quietIndex: number): void {
  const { configurationIndex, commitIndex, configuration } = state;
  const isOld = configurationIndex <= Math.min(commitIndex, quietIndex);
  if (isJoint(configuration) && configuration.autoLeave && isOld) {
    report.violation(
      JOINT_LEFT,
      `the leader leaves the joint configuration in entry ${configurationIndex}, which was committed before ` +
        'faults stopped',
      `${view.nameOf(leader)}, leader of term ${state.currentTerm}, still uses it`,
      [leader],
    );
  }
  if (configurationIndex <= commitIndex || commitIndex > quietIndex) return;
  report.violation(
    RECONFIGURATION_COMPLETES,
    `the membership change in entry ${configurationIndex} is committed or replaced`,
    `leader ${view.nameOf(leader)} has not committed past entry ${commitIndex} since faults stopped`,
    [leader],
  );
}

function checkLogLength({ view, report }: RaftRun, node: NodeId, { log, options }: RaftState): void {
  const { snapshotAfterEntries, trailingEntries, maxUncommittedEntries } = options;
  // A leader keeps the entries after a snapshot while it sends the snapshot in chunks.
  const heldForTransfer = options.snapshotChunkBytes > 0 ? options.maxEntriesHeldForTransfer : 0;
  const limit = snapshotAfterEntries + trailingEntries + maxUncommittedEntries + heldForTransfer + EXTRA_LOG_ENTRIES;
  if (log.length <= limit) return;
  report.violation(BOUNDED_GROWTH, `${view.nameOf(node)}'s log has at most ${limit} entries`, `it has ${log.length}`, [
    node,
  ]);
}
