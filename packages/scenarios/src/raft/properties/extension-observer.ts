/**
 * Checks the properties that `raftKit` doesn't cover: pre-votes, leases, sessions, transfers, membership and
 * efficiency. After each event, it compares the node's state with its previous state and checks whatever changed.
 *
 * To add a property, see docs/internals/raft-properties.md.
 */
import type { Micros, NodeId } from '@barksim/authoring';
import type { Observer, Reporter, WorldView } from '@barksim/authoring/protocols';
import type { AppendReply, RaftMessage, RaftState } from '@barksim/barkfs-nodes/raft';
import { checkNoOtherLease, checkReadWithinLease } from './clients/lease-checks.ts';
import { checkOperations } from './clients/operation-checks.ts';
import { checkServedReads } from './clients/read-checks.ts';
import { checkReadDuties, forgetPendingReads } from './clients/read-duty-checks.ts';
import { checkExpiredSessions, checkReplies, checkStamps } from './clients/reply-checks.ts';
import { checkCampaign } from './elections/campaign-checks.ts';
import {
  checkElectionAfterTimeout,
  checkSilenceBeforeElection,
  onTimerReset,
} from './elections/election-timer-checks.ts';
import { checkQuorumContact, trackQuorumContact } from './elections/quorum-contact-checks.ts';
import {
  checkCandidateHeard,
  checkStaleLeadersTold,
  NO_REPLY_DUE,
  recordReplyToLeader,
} from './elections/term-checks.ts';
import {
  checkLeaderStartsNoElection,
  checkNoRequestsDuringTransfer,
  checkTargetIsVoter,
} from './elections/transfer-checks.ts';
import { checkFinalLiveness, checkMembersRejoined, checkNoLivelock, checkStableLeader } from './liveness-checks.ts';
import {
  checkBatchSize,
  checkCommitsAsTold,
  checkFirstProbe,
  checkResends,
  checkWindows,
} from './log/append-entries-checks.ts';
import { advanceReference, checkApplied, checkFinalStore, checkRestoredStore } from './log/apply-checks.ts';
import { checkCompactedOnDisk, checkSnapshotBeforeCompaction, checkTruncatedOnDisk } from './log/compaction-checks.ts';
import { checkFirstHeartbeats, checkLeaderDuties } from './log/leader-duty-checks.ts';
import { checkRejection, checkRepairEnds } from './log/repair-checks.ts';
import { checkRefusal } from './membership/change-request-checks.ts';
import {
  checkMembership,
  checkMembershipAtBoot,
  recordCommittedConfigurations,
  scanConfigurations,
} from './membership/membership-checks.ts';
import { checkReceivedMessage, checkSentMessage } from './message-checks.ts';
import { durableSnapshot, hasLostDisk, hasLostDisks, lastDurableIndex } from './observed/disk-state.ts';
import { messageOf, type RaftEvent } from './observed/raft-event.ts';
import { SentMessages } from './observed/sent-messages.ts';
import {
  hasHole,
  isOrdinaryStep,
  TRACK_MESSAGES,
  TRACK_QUORUM,
  watchLog,
  watchRole,
  watchState,
  watchVoters,
  type WatchedNode,
} from './observed/watched-node.ts';
import { LOST_DISK_STAYS_OUT } from './property-names.ts';
import { addCommitted, removeRowsBelow } from './reference/committed-log.ts';
import type { SessionBounds } from './reference/reference-sessions.ts';
import { newRunMemory, type RunMemory } from './run-memory.ts';

export interface ExtensionOptions {
  /** Number of Raft nodes. They have the lowest node ids, followed by clients and then operators. */
  readonly clusterSize: number;
  /** Number of Raft nodes left out of the initial configuration. Spares have the highest server ids. */
  readonly spareCount: number;
  readonly clientCount: number;
  /** Whether operators change the membership. If they do, losing a disk can leave the cluster without a quorum. */
  readonly changesMembers?: boolean;
  /** The time at which the last fault ends, or Infinity if faults never stop. */
  readonly quietFromMicros: Micros;
  /** The time after which the leader must not change, or Infinity if that can't be guaranteed. */
  readonly stableFromMicros: Micros;
  /** Limits on client sessions. By default, sessions never expire. */
  readonly sessions?: SessionBounds;
  /** How long nodes have to catch up once faults have stopped. */
  readonly catchUpMicros: Micros;
}

/** How often, in commits, the observer trims its copy of the committed log. */
const COMMITS_PER_CLEANUP = 256;

/**
 * A node that is this many entries behind the latest snapshot can only catch up by installing a snapshot, because no
 * leader keeps that many trailing entries.
 */
const FAR_BEHIND = 1_000;

export class ExtensionObserver implements Observer {
  readonly #view: WorldView;
  readonly #report: Reporter;
  readonly #options: ExtensionOptions;
  readonly #clusterSize: number;
  readonly #sent = new SentMessages();
  readonly #event: RaftEvent;
  #memory: RunMemory;

  constructor(view: WorldView, report: Reporter, options: ExtensionOptions) {
    const { clusterSize } = options;
    this.#view = view;
    this.#report = report;
    this.#options = options;
    this.#clusterSize = clusterSize;
    this.#memory = newRunMemory(options);
    this.#event = {
      view,
      report,
      clusterSize,
      options,
      memory: this.#memory,
      node: -1,
      state: undefined as unknown as RaftState,
      before: this.#memory.watched[0]!,
      sent: this.#sent,
    };
  }

  #eventOn(node: NodeId): RaftEvent {
    const event = this.#event;
    event.node = node;
    event.state = this.#view.stateOf(node);
    event.before = this.#memory.watched[node]!;
    return event;
  }

  afterEvent(node: NodeId): void {
    if (node >= this.#clusterSize || node < 0) {
      if (node < this.#clusterSize + this.#options.clientCount) checkOperations(this.#event, node, this.#memory.store);
      return;
    }
    const watched = this.#memory.watched[node]!;
    if (this.#view.isStateUntouched && this.#sent.by < 0 && watched.trackedFor === 0) return;
    const event = this.#eventOn(node);
    const { state } = event;
    const { log } = state;
    const { length } = log;
    if (this.#sent.by >= 0) this.#checkSent(event);
    if (watched.trackedFor !== 0 || state.quorumCheckAtMicros !== watched.quorumCheckAtMicros)
      this.#onTrackedEvent(event);
    if (watched.term < this.#memory.latestTerm && !watched.hasLostDisk) checkCandidateHeard(event);
    if (state.electionTimer !== watched.electionTimer) {
      watched.electionTimer = state.electionTimer;
      onTimerReset(event);
      checkElectionAfterTimeout(event);
    }
    // While there is a leader, the role only changes along with the term or leader, so skip the string comparison.
    //
    // A log can be truncated and grow back to the same length in one event, so compare the last entry too. That read is
    // slow, so for leaders (which never truncate) it is put off until something else changes.
    if (
      state.commitIndex !== watched.commitIndex ||
      length !== watched.length ||
      state.currentTerm !== watched.term ||
      state.leader !== watched.leader ||
      state.votedFor !== watched.votedFor ||
      (state.leader < 0 && state.role !== watched.role) ||
      state.lastApplied !== watched.lastApplied ||
      (state.leader !== node && length > 0 && log[length - 1] !== watched.lastEntry)
    ) {
      this.#onChange(event);
    }
    if (this.#sent.by >= 0) {
      if (this.#sent.expiredSessions.length > 0) checkExpiredSessions(event, this.#memory.store);
      this.#sent.clear();
    }
  }

  /** Checks the messages sent during the event against the node's new state. */
  #checkSent(event: RaftEvent): void {
    const sent = this.#sent;
    // Messages sent during a boot aren't checked, because boot events aren't attributed to a node.
    if (sent.by !== event.node) return sent.clear();
    if (sent.entriesTo !== 0) checkWindows(event);
    if (sent.leaderMessagesTo !== 0 && this.#memory.isQuiet) checkLeaderDuties(event);
    if (sent.timeoutNowTo >= 0) checkTargetIsVoter(event);
    if (sent.hasServedReadImmediately) checkReadWithinLease(event);
    if ((sent.readRepliesTo | sent.readIndexFor) !== 0) checkServedReads(event);
    if (sent.hasRefusedChange) checkRefusal(event);
  }

  /** Runs the checks enabled by the node's `trackedFor` flags, and the quorum check if its deadline has changed. */
  #onTrackedEvent(event: RaftEvent): void {
    const { state, before } = event;
    if ((before.trackedFor & TRACK_QUORUM) !== 0 || state.quorumCheckAtMicros !== before.quorumCheckAtMicros)
      checkQuorumContact(event);
    if ((before.trackedFor & TRACK_MESSAGES) !== 0) this.#onMessage(event, messageOf(this.#view));
  }

  #onMessage(event: RaftEvent, message: RaftMessage | undefined): void {
    const { node, state, before } = event;
    // A sync can complete while its node is down.
    if (state.isRetired || before.hasLostDisk || !this.#view.isUp(node)) return;
    checkReadDuties(event);
    if (this.#memory.isQuiet) checkStaleLeadersTold(event);
    if (message !== undefined) checkReceivedMessage(event, message);
  }

  #onChange(event: RaftEvent): void {
    const { node, state, before: watched } = event;
    if (watched.hasLostDisk) {
      if (!state.isRetired) this.#reportLostDisk(node, `changed its state in term ${state.currentTerm}`);
      return;
    }
    if (!this.#memory.isQuiet && this.#view.nowMicros >= this.#options.quietFromMicros) this.#startQuiet();
    if (state.transferTarget >= 0) checkNoRequestsDuringTransfer(event);
    if (state.role === 'leader' && state.lastApplied > watched.lastApplied) checkReplies(event);
    if (state.repairIndex !== 0 && state.commitIndex > watched.commitIndex) checkRepairEnds(event);
    const { term, votedFor, leader, role } = watched;
    const hasNewRole =
      state.currentTerm !== term || state.votedFor !== votedFor || state.leader !== leader || state.role !== role;
    if (state.role === 'leader' && state.options.sessionLimit > 0) checkStamps(event);
    const isOrdinary = !hasNewRole && isOrdinaryStep(watched, state);
    if (!isOrdinary) {
      if (state.baseIndex !== watched.baseIndex) {
        checkCompactedOnDisk(event);
        checkSnapshotBeforeCompaction(event);
      }
      if (hasNewRole) this.#onRoleChange(event);
      if (hasHole(watched, state)) return;
      checkMembership(event);
      checkTruncatedOnDisk(event);
      watchRole(watched, state);
      watchVoters(watched, state);
    }
    watchLog(watched, state);
    if (state.commitIndex !== watched.commitIndex) {
      watched.commitIndex = state.commitIndex;
      if (state.commitIndex > this.#memory.table.lastCommitted) this.#learnCommits(event);
      else checkCommitsAsTold(event);
    }
    if (state.lastApplied !== watched.lastApplied) {
      checkApplied(event);
      if (this.#memory.table.lastCommitted - this.#memory.cleanedUpAt >= COMMITS_PER_CLEANUP) this.#cleanUp();
    }
  }

  #onRoleChange(event: RaftEvent): void {
    const { state, before: watched } = event;
    if (state.role !== 'follower') onTimerReset(event);
    checkSilenceBeforeElection(event);
    checkLeaderStartsNoElection(event);
    trackQuorumContact(event);
    checkCampaign(event);
    if (state.role !== 'leader' || (watched.role === 'leader' && state.currentTerm === watched.term)) return;
    checkNoOtherLease(event);
    checkStableLeader(event);
    // Skip the event in which faults stopped, because its messages weren't all recorded.
    if (this.#memory.isQuiet && this.#view.eventCount > this.#memory.quietSinceEvent) checkFirstHeartbeats(event);
  }

  #learnCommits(event: RaftEvent): void {
    const before = this.#memory.table.lastCommitted;
    addCommitted(this.#memory.table, event.state);
    recordCommittedConfigurations(event, before, this.#memory.table.lastCommitted);
  }

  /**
   * Records the decisions made by a handler that a crash or disk error aborted, since they may already have reached the
   * disk or other nodes. The node's state may be half-updated, so it isn't checked.
   */
  afterAbort(node: NodeId): void {
    this.#sent.clear();
    if (node >= this.#clusterSize) return;
    const event = this.#eventOn(node);
    const { state, before: watched } = event;
    const isSameTerm = watched.term === state.currentTerm;
    const wasLeader = watched.role === 'leader' && isSameTerm;
    if (watched.role === 'candidate' && state.role === 'leader' && isSameTerm) this.#onRoleChange(event);
    if (hasHole(watched, state)) return;
    scanConfigurations(event);
    if (wasLeader) this.#learnCommits(event);
    if (state.lastApplied > watched.lastApplied) advanceReference(event);
    watchState(watched, state);
  }

  /** Turns on the liveness checks once faults have stopped. */
  #startQuiet(): void {
    this.#memory.isQuiet = true;
    this.#memory.quietSinceEvent = this.#view.eventCount;
    this.#memory.quietIndex = this.#memory.table.lastCommitted;
    for (const watched of this.#memory.watched) watched.trackedFor |= TRACK_MESSAGES;
  }

  onSend(from: NodeId, to: NodeId, message: RaftMessage): void {
    if (from >= this.#clusterSize) {
      if (to < this.#clusterSize && message.type !== 'client-request') this.#trackMessages(to);
      return;
    }
    const watched = this.#memory.watched[from]!;
    const { type } = message;
    if (watched.hasLostDisk) this.#reportLostDisk(from, `sent ${type}`);
    // The first two cases cover nearly all messages.
    switch (type) {
      case 'append-entries':
        if (watched.role === 'candidate') checkFirstProbe(this.#eventOn(from), to, message.prevLogIndex);
        this.#onAppendEntries(from, to, message.entries.length);
        break;
      case 'append-reply':
        this.#onAppendReply(from, to, message, watched);
        if (this.#memory.isQuiet) recordReplyToLeader(this.#event, from, to);
        break;
      default:
        if (type === 'request-vote') this.#memory.latestTerm = Math.max(this.#memory.latestTerm, message.term);
        this.#trackReceiver(from, to, type);
        if (to < this.#clusterSize) checkSentMessage(this.#eventOn(from), to, message);
        this.#sent.add(from, to, message, this.#clusterSize, this.#view);
    }
    if (this.#memory.isQuiet) checkNoLivelock(this.#event, from, to, message);
  }

  /** Starts checking the messages that `to` receives. For a snapshot, watches `from` instead, as it gets the reply. */
  #trackReceiver(from: NodeId, to: NodeId, type: RaftMessage['type']): void {
    if (type === 'timeout-now' || type === 'read-index-request') this.#trackMessages(to);
    else if (type === 'install-snapshot' || type === 'install-snapshot-chunk') this.#trackMessages(from);
  }

  #trackMessages(node: NodeId): void {
    this.#memory.watched[node]!.trackedFor |= TRACK_MESSAGES;
  }

  #onAppendReply(from: NodeId, to: NodeId, reply: AppendReply, watched: WatchedNode): void {
    const { term, matchIndex, success } = reply;
    if (!success) return checkRejection(this.#eventOn(from), to, reply);
    // A delayed reply may acknowledge less than an earlier one.
    const isStale =
      term === watched.acknowledgedTerm ? matchIndex <= watched.acknowledgedIndex : term < watched.acknowledgedTerm;
    if (isStale) return;
    watched.acknowledgedTerm = term;
    watched.acknowledgedIndex = matchIndex;
  }

  #onAppendEntries(from: NodeId, to: NodeId, count: number): void {
    if (count > 0) checkBatchSize(from, to, count, this.#view, this.#report);
    if (count > 0 && this.#memory.isQuiet) checkResends(this.#eventOn(from), to);
    if (count > 0 || this.#memory.isQuiet) this.#sent.addEntries(from, to, count);
  }

  #reportLostDisk(node: NodeId, seen: string): void {
    this.#report.violation(
      LOST_DISK_STAYS_OUT,
      `${this.#view.nameOf(node)}, which has lost its disk, stays out of the cluster`,
      `it ${seen}`,
      [node],
    );
  }

  onBoot(node: NodeId): void {
    if (node >= this.#clusterSize) return;
    const event = this.#eventOn(node);
    const { state, before: watched } = event;
    watched.hasLostDisk = hasLostDisk(this.#view, node);
    if (state.isRetired) return;
    watched.bootTerm = state.currentTerm;
    watched.bootedAtMicros = this.#view.monotonicClockOf(node);
    watched.electionTimer = state.electionTimer;
    onTimerReset(event);
    watchState(watched, state);
    this.#memory.repliesDue[node]!.fill(NO_REPLY_DUE);
    forgetPendingReads(event);
    checkMembershipAtBoot(event);
    checkRestoredStore(event);
  }

  /** Checks each node's final key-value data, and liveness if there was time to catch up after the last fault. */
  atTheEnd(): void {
    for (let node = 0; node < this.#clusterSize; node += 1)
      if (this.#view.isUp(node)) checkFinalStore(this.#eventOn(node));
    const { quietFromMicros, catchUpMicros, changesMembers = false } = this.#options;
    if (this.#view.nowMicros < quietFromMicros + catchUpMicros) return;
    checkMembersRejoined(this.#event, this.#memory.quietIndex);
    // A membership change may wait forever for a node that has lost its disk.
    if (changesMembers && hasLostDisks(this.#view, this.#clusterSize)) return;
    checkFinalLiveness(this.#event, this.#memory.quietIndex);
  }

  /**
   * Discards entries that every node has in a durable snapshot. Nodes that are far behind (such as removed nodes) are
   * ignored, because they can only catch up from another node's snapshot.
   */
  #cleanUp(): void {
    this.#memory.cleanedUpAt = this.#memory.table.lastCommitted;
    const snapshots = Array.from(
      { length: this.#clusterSize },
      (_, node) => durableSnapshot(this.#view, node)?.lastIndex ?? 0,
    );
    const farBehind = Math.max(...snapshots) - FAR_BEHIND;
    let index = this.#memory.cleanedUpAt;
    for (const [node, snapshotIndex] of snapshots.entries()) {
      if (hasLostDisk(this.#view, node) || lastDurableIndex(this.#view, node) < farBehind) continue;
      index = Math.min(index, snapshotIndex);
    }
    removeRowsBelow(this.#memory.table, index);
  }

  save(): RunMemory {
    return this.#memory;
  }

  load(memory: RunMemory): void {
    this.#memory = memory;
    this.#event.memory = memory;
  }
}
