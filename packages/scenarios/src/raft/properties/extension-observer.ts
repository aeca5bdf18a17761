/**
 * Checks the properties that `raftKit` doesn't cover: pre-votes, leases, sessions, transfers, membership and
 * efficiency. After each event, it compares the node's state with its previous state and checks whatever changed.
 *
 * The frequent checks are hard-coded here for speed. To add a property, see `check-lists.ts`.
 */
import type { AppendReply, RaftMessage, RaftState } from '@barksim/barkfs-nodes/raft';
import type { Micros, NodeId } from '@barksim/authoring';
import type { Observer, Reporter, WorldView } from '@barksim/authoring/protocols';
import { checkBatchSize, checkCommitsAsTold, checkFirstProbe, checkWindows } from './log/append-entries-checks.ts';
import { ApplyChecks } from './log/apply-checks.ts';
import { checkRefusal } from './membership/change-request-checks.ts';
import {
  COMPACTION_CHECKS,
  NEW_LEADER_CHECKS,
  ROLE_CHANGE_CHECKS,
  runChecks,
  runMessageChecks,
} from './check-lists.ts';
import { addCommitted, newCommittedLog, removeRowsBelow, type CommittedLog } from './reference/committed-log.ts';
import { checkTruncatedOnDisk } from './log/compaction-checks.ts';
import { durableSnapshot, hasLostDisk, hasLostDisks, lastDurableIndex } from './observed/disk-state.ts';
import { checkElectionAfterTimeout, onTimerReset } from './elections/election-timer-checks.ts';
import { checkReadWithinLease } from './clients/lease-checks.ts';
import { checkMessage } from './message-checks.ts';
import { LOST_DISK_STAYS_OUT } from './property-names.ts';
import { messageOf, type RaftEvent } from './observed/raft-event.ts';
import type { SessionBounds } from './reference/reference-sessions.ts';
import { newReferenceStore, type ReferenceStore } from './reference/reference-store.ts';
import { checkRejection, checkRepairEnds } from './log/repair-checks.ts';
import { checkExpiredSessions, checkReplies, checkStamps } from './clients/reply-checks.ts';
import { SentMessages } from './observed/sent-messages.ts';
import { memoryOf, newStatefulChecks, restoreMemory, type StatefulChecks } from './stateful-checks.ts';
import { checkCandidateHeard } from './elections/term-checks.ts';
import { checkNoRequestsDuringTransfer, checkTargetIsVoter } from './elections/transfer-checks.ts';
import {
  hasHole,
  isOrdinaryStep,
  newWatchedNode,
  TRACK_MESSAGES,
  TRACK_QUORUM,
  watchLog,
  watchRole,
  watchState,
  watchVoters,
  type WatchedNode,
} from './observed/watched-node.ts';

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

interface ObserverMemory {
  readonly watched: WatchedNode[];
  readonly table: CommittedLog;
  readonly store: ReferenceStore;
  readonly checks: Readonly<Record<string, unknown>>;
  readonly latestTerm: number;
  readonly cleanedUpAt: number;
  readonly awaitsQuiet: boolean;
  readonly isQuiet: boolean;
  readonly catchUpIndex: number;
}

export class ExtensionObserver implements Observer {
  readonly #view: WorldView;
  readonly #report: Reporter;
  readonly #options: ExtensionOptions;
  readonly #clusterSize: number;
  readonly #applies: ApplyChecks;
  readonly #checks: StatefulChecks;
  readonly #sent = new SentMessages();
  readonly #event: RaftEvent;

  #watched: WatchedNode[] = [];
  #table: CommittedLog = newCommittedLog();
  #store: ReferenceStore;
  /** The latest term in which a candidate has asked for votes. */
  #latestTerm = 0;
  /** The last committed index when `#cleanUp` last ran. */
  #cleanedUpAt = 0;
  /** Whether faults are scheduled to stop but haven't yet. */
  #awaitsQuiet: boolean;
  /** Whether faults have stopped, and the event in which the observer noticed it. */
  #isQuiet = false;
  #quietSinceEvent = -1;
  /** The last committed index when faults stopped. */
  #catchUpIndex = 0;

  constructor(view: WorldView, report: Reporter, options: ExtensionOptions) {
    const { clusterSize } = options;
    this.#view = view;
    this.#report = report;
    this.#options = options;
    this.#clusterSize = clusterSize;
    this.#store = newReferenceStore(options.sessions);
    this.#awaitsQuiet = options.quietFromMicros !== Infinity;
    this.#checks = newStatefulChecks(view, report, options);
    this.#applies = new ApplyChecks(view, report, clusterSize);
    for (let node = 0; node < clusterSize; node += 1) this.#watched.push(newWatchedNode());
    this.#event = {
      view,
      report,
      clusterSize,
      node: -1,
      state: undefined as unknown as RaftState,
      before: this.#watched[0]!,
      sent: this.#sent,
    };
  }

  #eventOn(node: NodeId, state: RaftState): RaftEvent {
    const event = this.#event;
    event.node = node;
    event.state = state;
    event.before = this.#watched[node]!;
    return event;
  }

  afterEvent(node: NodeId): void {
    if (node >= this.#clusterSize || node < 0) {
      if (node < this.#clusterSize + this.#options.clientCount) this.#checks.operations.afterEvent(node, this.#store);
      return;
    }
    const watched = this.#watched[node]!;
    if (this.#view.isStateUntouched && this.#sent.by < 0 && watched.trackedFor === 0) return;
    const state: RaftState = this.#view.stateOf(node);
    const { log } = state;
    const { length } = log;
    const event = this.#eventOn(node, state);
    if (this.#sent.by >= 0) this.#checkSent(event);
    if (watched.trackedFor !== 0 || state.quorumCheckAtMicros !== watched.quorumCheckAtMicros)
      this.#onTrackedEvent(event);
    if (watched.term < this.#latestTerm && !watched.hasLostDisk) checkCandidateHeard(event);
    if (state.electionTimer !== watched.electionTimer) {
      watched.electionTimer = state.electionTimer;
      onTimerReset(watched, node, this.#view);
      checkElectionAfterTimeout(event, this.#checks.membership);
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
      if (this.#sent.expiredSessions.length > 0) checkExpiredSessions(event, this.#store);
      this.#sent.clear();
    }
  }

  /** Checks the messages sent during the event against the node's new state. */
  #checkSent(event: RaftEvent): void {
    const sent = this.#sent;
    // Messages sent during a boot aren't checked, because boot events aren't attributed to a node.
    if (sent.by !== event.node) return sent.clear();
    if (sent.entriesTo !== 0) checkWindows(event);
    if (sent.leaderMessagesTo !== 0 && this.#isQuiet) this.#checks.leaderDuties.onSent(event);
    if (sent.timeoutNowTo >= 0) checkTargetIsVoter(event);
    if (sent.hasServedReadImmediately) checkReadWithinLease(event);
    if ((sent.readRepliesTo | sent.readIndexFor) !== 0) this.#checks.reads.onServed(event);
    if (sent.hasRefusedChange) checkRefusal(event);
  }

  /** Runs the checks enabled by the node's `trackedFor` flags, and the quorum check if its deadline has changed. */
  #onTrackedEvent(event: RaftEvent): void {
    const { node, state, before } = event;
    if ((before.trackedFor & TRACK_QUORUM) !== 0 || state.quorumCheckAtMicros !== before.quorumCheckAtMicros)
      this.#checks.quorumContact.afterEvent(node, before, state);
    if ((before.trackedFor & TRACK_MESSAGES) !== 0) this.#onMessage(event, messageOf(this.#view));
  }

  #onMessage(event: RaftEvent, message: RaftMessage | undefined): void {
    const { node, state, before } = event;
    // A sync can complete while its node is down.
    if (state.isRetired || before.hasLostDisk || !this.#view.isUp(node)) return;
    this.#checks.readDuties.afterEvent(event);
    if (this.#isQuiet) this.#checks.staleLeaders.afterEvent(event);
    if (message !== undefined) runMessageChecks(event, message);
  }

  #onChange(event: RaftEvent): void {
    const { node, state, before: watched } = event;
    if (watched.hasLostDisk) {
      if (!state.isRetired) this.#reportLostDisk(node, `changed its state in term ${state.currentTerm}`);
      return;
    }
    if (this.#awaitsQuiet) this.#checkQuiet();
    if (state.transferTarget >= 0) checkNoRequestsDuringTransfer(event);
    if (state.role === 'leader' && state.lastApplied > watched.lastApplied) checkReplies(event);
    if (state.repairIndex !== 0 && state.commitIndex > watched.commitIndex) checkRepairEnds(event);
    const { term, votedFor, leader, role } = watched;
    const hasNewRole =
      state.currentTerm !== term || state.votedFor !== votedFor || state.leader !== leader || state.role !== role;
    if (state.role === 'leader' && state.options.sessionLimit > 0) checkStamps(event);
    const isOrdinary = !hasNewRole && isOrdinaryStep(watched, state);
    if (!isOrdinary) {
      if (state.baseIndex !== watched.baseIndex) runChecks(COMPACTION_CHECKS, event);
      if (hasNewRole) this.#onRoleChange(event);
      if (hasHole(watched, state)) return;
      this.#checks.membership.onChange(node, watched, state, this.#table);
      checkTruncatedOnDisk(event);
      watchRole(watched, state);
      watchVoters(watched, state);
    }
    watchLog(watched, state);
    if (state.commitIndex !== watched.commitIndex) {
      watched.commitIndex = state.commitIndex;
      if (state.commitIndex > this.#table.lastCommitted) this.#learnCommits(state);
      else checkCommitsAsTold(event);
    }
    if (state.lastApplied !== watched.lastApplied) {
      this.#applies.onChange(node, watched, state, this.#table, this.#store);
      if (this.#table.lastCommitted - this.#cleanedUpAt >= COMMITS_PER_CLEANUP) this.#cleanUp();
    }
  }

  #onRoleChange(event: RaftEvent): void {
    const { node, state, before: watched } = event;
    if (state.role !== 'follower') onTimerReset(watched, node, this.#view);
    runChecks(ROLE_CHANGE_CHECKS, event);
    this.#checks.quorumContact.onRoleChange(node, watched, state);
    this.#checks.campaigns.onRoleChange(node, watched, state);
    if (state.role !== 'leader' || (watched.role === 'leader' && state.currentTerm === watched.term)) return;
    runChecks(NEW_LEADER_CHECKS, event);
    this.#checks.liveness.onLeader(node, state);
    // Skip the event in which faults stopped, because its messages weren't all recorded.
    if (this.#isQuiet && this.#view.eventCount > this.#quietSinceEvent) this.#checks.leaderDuties.onElected(event);
  }

  #learnCommits(state: RaftState): void {
    const before = this.#table.lastCommitted;
    addCommitted(this.#table, state);
    this.#checks.membership.onCommitted(state, before, this.#table.lastCommitted);
  }

  /**
   * Records the decisions made by a handler that a crash or disk error aborted, since they may already have reached the
   * disk or other nodes. The node's state may be half-updated, so it isn't checked.
   */
  afterAbort(node: NodeId): void {
    this.#sent.clear();
    if (node >= this.#clusterSize) return;
    const watched = this.#watched[node]!;
    const state: RaftState = this.#view.stateOf(node);
    const isSameTerm = watched.term === state.currentTerm;
    const wasLeader = watched.role === 'leader' && isSameTerm;
    if (watched.role === 'candidate' && state.role === 'leader' && isSameTerm)
      this.#onRoleChange(this.#eventOn(node, state));
    if (hasHole(watched, state)) return;
    this.#checks.membership.onAbort(node, watched, state);
    if (wasLeader) this.#learnCommits(state);
    if (state.lastApplied > watched.lastApplied) this.#applies.advanceReference(state, this.#table, this.#store);
    watchState(watched, state);
  }

  /** Turns on the liveness checks once faults have stopped. */
  #checkQuiet(): void {
    if (this.#view.nowMicros < this.#options.quietFromMicros) return;
    this.#awaitsQuiet = false;
    this.#isQuiet = true;
    this.#quietSinceEvent = this.#view.eventCount;
    this.#catchUpIndex = this.#table.lastCommitted;
    for (const watched of this.#watched) watched.trackedFor |= TRACK_MESSAGES;
  }

  onSend(from: NodeId, to: NodeId, message: RaftMessage): void {
    if (from >= this.#clusterSize) {
      if (to < this.#clusterSize && message.type !== 'client-request') this.#trackMessages(to);
      return;
    }
    const watched = this.#watched[from]!;
    const { type } = message;
    if (watched.hasLostDisk) this.#reportLostDisk(from, `sent ${type}`);
    // The first two cases cover nearly all messages.
    switch (type) {
      case 'append-entries':
        if (watched.role === 'candidate')
          checkFirstProbe(this.#eventOn(from, this.#view.stateOf(from)), to, message.prevLogIndex);
        this.#onAppendEntries(from, to, message.entries.length);
        break;
      case 'append-reply':
        this.#onAppendReply(from, to, message, watched);
        if (this.#isQuiet) this.#checks.staleLeaders.onReply(from, to);
        break;
      default:
        if (type === 'request-vote') this.#latestTerm = Math.max(this.#latestTerm, message.term);
        this.#trackReceiver(from, to, type);
        if (to < this.#clusterSize)
          checkMessage(this.#eventOn(from, this.#view.stateOf(from)), to, message, this.#checks);
        this.#sent.add(from, to, message, this.#clusterSize, this.#view);
    }
    if (this.#isQuiet) this.#checks.liveness.onSend(from, to, message);
  }

  /** Starts checking the messages that `to` receives. For a snapshot, watches `from` instead, as it gets the reply. */
  #trackReceiver(from: NodeId, to: NodeId, type: RaftMessage['type']): void {
    if (type === 'timeout-now' || type === 'read-index-request') this.#trackMessages(to);
    else if (type === 'install-snapshot' || type === 'install-snapshot-chunk') this.#trackMessages(from);
  }

  #trackMessages(node: NodeId): void {
    this.#watched[node]!.trackedFor |= TRACK_MESSAGES;
  }

  #onAppendReply(from: NodeId, to: NodeId, reply: AppendReply, watched: WatchedNode): void {
    const { term, matchIndex, success } = reply;
    if (!success) return checkRejection(this.#eventOn(from, this.#view.stateOf(from)), to, reply);
    // A delayed reply may acknowledge less than an earlier one.
    const isStale =
      term === watched.acknowledgedTerm ? matchIndex <= watched.acknowledgedIndex : term < watched.acknowledgedTerm;
    if (isStale) return;
    watched.acknowledgedTerm = term;
    watched.acknowledgedIndex = matchIndex;
  }

  #onAppendEntries(from: NodeId, to: NodeId, count: number): void {
    if (count > 0) checkBatchSize(from, to, count, this.#view, this.#report);
    if (count > 0 || this.#isQuiet) this.#sent.addEntries(from, to, count);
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
    const watched = this.#watched[node]!;
    const state: RaftState = this.#view.stateOf(node);
    watched.hasLostDisk = hasLostDisk(this.#view, node);
    if (state.isRetired) return;
    watched.bootTerm = state.currentTerm;
    watched.bootedAtMicros = this.#view.monotonicClockOf(node);
    watched.electionTimer = state.electionTimer;
    onTimerReset(watched, node, this.#view);
    watchState(watched, state);
    this.#checks.readDuties.onBoot(node);
    this.#checks.staleLeaders.onBoot(node);
    this.#checks.membership.onBoot(node, watched, state, this.#table);
    this.#applies.checkSnapshot(node, state, this.#table);
  }

  /** Checks each node's final key-value data, and liveness if there was time to catch up after the last fault. */
  atTheEnd(): void {
    for (let node = 0; node < this.#clusterSize; node += 1)
      if (this.#view.isUp(node)) this.#applies.checkFinalStore(node, this.#view.stateOf(node), this.#table);
    const { quietFromMicros, catchUpMicros, changesMembers = false } = this.#options;
    if (this.#view.nowMicros < quietFromMicros + catchUpMicros) return;
    // A membership change may wait forever for a node that has lost its disk.
    if (changesMembers && hasLostDisks(this.#view, this.#clusterSize)) return;
    this.#checks.liveness.atTheEnd(this.#catchUpIndex);
  }

  /**
   * Discards entries that every node has in a durable snapshot. Nodes that are far behind (such as removed nodes) are
   * ignored, because they can only catch up from another node's snapshot.
   */
  #cleanUp(): void {
    this.#cleanedUpAt = this.#table.lastCommitted;
    const snapshots = Array.from(
      { length: this.#clusterSize },
      (_, node) => durableSnapshot(this.#view, node)?.lastIndex ?? 0,
    );
    const farBehind = Math.max(...snapshots) - FAR_BEHIND;
    let index = this.#cleanedUpAt;
    for (const [node, snapshotIndex] of snapshots.entries()) {
      if (hasLostDisk(this.#view, node) || lastDurableIndex(this.#view, node) < farBehind) continue;
      index = Math.min(index, snapshotIndex);
    }
    removeRowsBelow(this.#table, index);
  }

  save(): ObserverMemory {
    return {
      watched: this.#watched,
      table: this.#table,
      store: this.#store,
      checks: memoryOf(this.#checks),
      latestTerm: this.#latestTerm,
      cleanedUpAt: this.#cleanedUpAt,
      awaitsQuiet: this.#awaitsQuiet,
      isQuiet: this.#isQuiet,
      catchUpIndex: this.#catchUpIndex,
    };
  }

  load(memory: ObserverMemory): void {
    this.#watched = memory.watched;
    this.#table = memory.table;
    this.#store = memory.store;
    restoreMemory(this.#checks, memory.checks);
    this.#latestTerm = memory.latestTerm;
    this.#cleanedUpAt = memory.cleanedUpAt;
    this.#awaitsQuiet = memory.awaitsQuiet;
    this.#isQuiet = memory.isQuiet;
    this.#catchUpIndex = memory.catchUpIndex;
  }
}
