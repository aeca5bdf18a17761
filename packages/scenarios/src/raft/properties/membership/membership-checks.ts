/**
 * Checks membership changes (dissertation, chapter 4).
 *
 * Configurations are read from the log itself, so the checks don't depend on the node's own bookkeeping.
 */
import {
  CONFIGURATION,
  firstConfiguration,
  isJoint,
  isSameConfiguration,
  isVoter,
  lastLogIndex,
  lastLogTerm,
  NOBODY,
  termAt,
  votersThatDiffer,
  type ChangeRequest,
  type Configuration,
  type LoggedConfiguration,
  type LogEntry,
  type RaftState,
} from '@barksim/barkfs-nodes/raft';
import type { NodeId } from '@barksim/authoring';
import type { Reporter, WorldView } from '@barksim/authoring/protocols';
import { hadDiskFault } from '../../../disk-faults.ts';
import { describeConfiguration } from '../../story.ts';
import { durableSnapshot, durableTerm, hasLostDisk, isInRepair, lastDurableIndex } from '../observed/disk-state.ts';
import type { CommittedLog } from '../reference/committed-log.ts';
import { countIn, isQuorum, quorumsIntersect, setOf, voterSetsOf } from '../observed/node-sets.ts';
import { CONFIGURATION_SAFETY, NEW_VOTER_CAUGHT_UP } from '../property-names.ts';
import { messageOf } from '../observed/raft-event.ts';
import { requestedConfiguration } from './requested-configuration.ts';
import type { WatchedNode } from '../observed/watched-node.ts';
import { watchedLastIndex } from '../observed/watched-node.ts';

interface ConfigurationEntry extends LoggedConfiguration {
  readonly term: number;
}

interface NodeMembership {
  /** The configuration entries in the node's log, in log order. */
  entries: ConfigurationEntry[];
  /** The index and term of the last log entry that was scanned for configurations. */
  readIndex: number;
  readTerm: number;
  baseIndex: number;
  /** Last index of the latest durable snapshot that was checked. */
  snapshotIndex: number;
}

interface MembershipMemory {
  nodes: NodeMembership[];
  /** The initial configuration followed by all committed ones, in log order. */
  committed: LoggedConfiguration[];
}

export class MembershipChecks {
  memory: MembershipMemory;
  readonly #view: WorldView;
  readonly #report: Reporter;
  readonly #clusterSize: number;

  constructor(view: WorldView, report: Reporter, clusterSize: number, spareCount: number) {
    this.#view = view;
    this.#report = report;
    this.#clusterSize = clusterSize;
    const nodes: NodeMembership[] = [];
    for (let node = 0; node < clusterSize; node += 1) {
      nodes.push({ entries: [], readIndex: 0, readTerm: 0, baseIndex: 0, snapshotIndex: 0 });
    }
    this.memory = { nodes, committed: [firstConfiguration({ clusterSize, spareCount })] };
  }

  /** Returns the latest configuration in a node's log. */
  #latest(node: NodeId): LoggedConfiguration {
    const { entries, baseIndex } = this.memory.nodes[node]!;
    return entries.length > 0 ? entries[entries.length - 1]! : this.#committedAsOf(baseIndex);
  }

  /** Returns the latest committed configuration up to an index. */
  #committedAsOf(index: number): LoggedConfiguration {
    const { committed } = this.memory;
    let at = committed.length - 1;
    while (at > 0 && committed[at]!.index > index) at -= 1;
    return committed[at]!;
  }

  /** Checks a running node's configuration. Must be called before `watched` is updated. */
  onChange(node: NodeId, watched: WatchedNode, state: RaftState, table: CommittedLog): void {
    const known = this.memory.nodes[node]!;
    const isNew = this.#readLog(known, watched, state);
    const expected = this.#latest(node);
    if (
      state.configurationIndex !== expected.index ||
      !isSameConfiguration(state.configuration, expected.configuration)
    ) {
      this.#reportNode(
        node,
        `${this.#view.nameOf(node)} uses the latest configuration in its log, ${this.#describe(expected)}`,
        `it uses ${this.#describe({ index: state.configurationIndex, configuration: state.configuration })}`,
      );
      return;
    }
    if (isNew) this.#onNewConfiguration(node, watched, state, table);
    if (state.role === 'candidate' || state.role === 'pre-candidate') this.#checkCandidate(node, watched, state);
    if (state.role === 'leader') this.#checkLeader(node, expected, state);
    if (state.snapshotIndex > known.snapshotIndex) this.#checkSnapshot(node, known);
  }

  /** Scans a node's log for configurations after a fault interrupted its handler. Its state isn't checked. */
  onAbort(node: NodeId, watched: WatchedNode, state: RaftState): void {
    this.#readLog(this.memory.nodes[node]!, watched, state);
  }

  onBoot(node: NodeId, watched: WatchedNode, state: RaftState, table: CommittedLog): void {
    const known = this.memory.nodes[node]!;
    known.entries = [];
    known.readIndex = 0;
    known.readTerm = -1;
    this.onChange(node, watched, state, table);
  }

  /** Records newly committed configurations, from index `before` (exclusive) to `index` (inclusive). */
  onCommitted(state: RaftState, before: number, index: number): void {
    for (let at = Math.max(before, state.baseIndex) + 1; at <= index; at += 1) {
      const entry = state.log[at - state.baseIndex - 1]!;
      if (entry.client === CONFIGURATION)
        this.memory.committed.push({ index: at, configuration: entry.command as Configuration });
    }
  }

  /**
   * Scans the new log entries, or the whole log after a truncation, and returns whether it found a configuration.
   * Entries that `isOrdinaryStep` already inspected are skipped, since they can't be configurations.
   */
  #readLog(known: NodeMembership, watched: WatchedNode, state: RaftState): boolean {
    const { baseIndex, log } = state;
    const last = lastLogIndex(state);
    let from = known.readIndex + 1;
    if (known.readIndex > last || termAt(state, known.readIndex) !== known.readTerm) {
      from = baseIndex + 1;
      known.entries = [];
    } else {
      if (known.entries.length > 0 && known.entries[0]!.index <= baseIndex)
        known.entries = known.entries.filter(({ index }) => index > baseIndex);
      const followed = watchedLastIndex(watched);
      const isUnchanged =
        known.readIndex > 0 && followed > baseIndex && log[followed - baseIndex - 1] === watched.lastEntry;
      if (isUnchanged) from = Math.max(from, followed + 1);
    }
    let isNew = false;
    for (let index = Math.max(from, baseIndex + 1); index <= last; index += 1) {
      const entry: LogEntry = log[index - baseIndex - 1]!;
      if (entry.client !== CONFIGURATION) continue;
      known.entries.push({ index, term: entry.term, configuration: entry.command as Configuration });
      isNew = true;
    }
    known.baseIndex = baseIndex;
    known.readIndex = last;
    known.readTerm = lastLogTerm(state);
    return isNew;
  }

  #onNewConfiguration(node: NodeId, watched: WatchedNode, state: RaftState, table: CommittedLog): void {
    const { entries } = this.memory.nodes[node]!;
    const added = entries[entries.length - 1]!;
    const before = entries.length > 1 ? entries[entries.length - 2]! : this.#committedAsOf(state.baseIndex);
    const isByLeader =
      watched.role === 'leader' && watched.term === state.currentTerm && added.term === state.currentTerm;
    if (isByLeader) {
      this.#checkLeaderMayAppend(node, added, before, state, table);
      for (const voter of added.configuration.voters)
        if (!isVoter(before.configuration, voter)) this.#checkNewVoter(node, voter, added.index, state);
    }
    const error = findStepError(before.configuration, added.configuration);
    if (error !== undefined) {
      this.#reportNode(
        node,
        `${this.#describe(added)} follows ${this.#describe(before)} in one step (dissertation 4.1, 4.3)`,
        error,
      );
    }
    this.#checkIntersections(node);
  }

  #checkLeaderMayAppend(
    node: NodeId,
    added: LoggedConfiguration,
    before: LoggedConfiguration,
    state: RaftState,
    table: CommittedLog,
  ): void {
    const leader = `leader ${this.#view.nameOf(node)}`;
    if (before.index > table.lastCommitted && before.index > state.commitIndex) {
      this.#reportNode(
        node,
        `${leader}'s log has at most one uncommitted configuration (dissertation 4.1)`,
        `it appended ${this.#describe(added)} after ${this.#describe(before)}`,
      );
    }
    if (termAt(state, state.commitIndex) !== state.currentTerm) {
      this.#reportNode(
        node,
        `${leader} commits an entry from its own term (${state.currentTerm}) before appending a configuration ` +
          '(Ongaro, raft-dev, 2015)',
        `it appended ${this.#describe(added)}, but its last committed entry (${state.commitIndex}) is from term ` +
          `${termAt(state, state.commitIndex)}`,
      );
    }
    const isAutomatic = state.log[added.index - state.baseIndex - 1]!.session === NOBODY;
    this.#checkRequested(node, added, before, isAutomatic);
    if (isJoint(before.configuration) && before.index > table.lastCommitted) this.#checkJointIsDurable(node, before);
    if (isAutomatic && isJoint(before.configuration) && !before.configuration.autoLeave) {
      this.#reportNode(
        node,
        `${leader} leaves ${this.#describe(before)} only on request, because auto-leave is off (dissertation 4.3)`,
        `it appended ${this.#describe(added)} without a request`,
      );
    }
    if (state.role !== 'leader' && state.commitIndex < added.index) {
      this.#reportNode(
        node,
        `${leader} stays leader until the configuration it appended is committed (dissertation 4.2.2)`,
        `it became a ${state.role} before entry ${added.index} was committed`,
      );
    }
  }

  /**
   * Checks that both majorities have stored a joint configuration that the leader committed and exited within one
   * event. `raftKit` misses this case, because it only sees the configurations from before and after the event.
   */
  #checkJointIsDurable(leader: NodeId, joint: LoggedConfiguration): void {
    const view = this.#view;
    const holders = [...joint.configuration.voters, ...joint.configuration.outgoing].filter(
      (voter) => lastDurableIndex(view, voter) >= joint.index || hadDiskFault(view, voter) || isInRepair(view, voter),
    );
    const voters = voterSetsOf(joint.configuration);
    if (isQuorum(setOf(holders), voters)) return;
    this.#reportNode(
      leader,
      `${view.nameOf(leader)} leaves ${this.#describe(joint)} only after both majorities store it (dissertation 4.3)`,
      `it is durable on ${countIn(setOf(holders), voters)}`,
    );
  }

  /** Checks that a new configuration matches the `change-request` message, or correctly ends a joint configuration. */
  #checkRequested(node: NodeId, added: LoggedConfiguration, before: LoggedConfiguration, isAutomatic: boolean): void {
    const message = messageOf(this.#view);
    const request: ChangeRequest | null = !isAutomatic && message?.type === 'change-request' ? message : null;
    if (request === null && !isAutomatic) return;
    const expected = requestedConfiguration(before.configuration, request);
    if (isSameConfiguration(expected, added.configuration)) return;
    this.#reportNode(
      node,
      `the change from ${this.#describe(before)} results in ${this.#name(expected)}`,
      `${this.#view.nameOf(node)} appended ${this.#describe(added)}`,
    );
  }

  /**
   * Checks that a new voter is at most `maxInflightEntries` behind the leader (dissertation 4.2.1). Skipped if the
   * voter has moved to a later term.
   */
  #checkNewVoter(leader: NodeId, voter: NodeId, index: number, state: RaftState): void {
    if (voter === leader || hasLostDisk(this.#view, voter) || isInRepair(this.#view, voter)) return;
    if (durableTerm(this.#view, voter) > state.currentTerm) return;
    const last = lastDurableIndex(this.#view, voter);
    if (last + state.options.maxInflightEntries >= index - 1) return;
    this.#report.violation(
      NEW_VOTER_CAUGHT_UP,
      `${this.#view.nameOf(voter)} is at most ${state.options.maxInflightEntries} entries behind when entry ` +
        `${index} makes it a voter`,
      `its durable log ends at entry ${last}`,
      [leader, voter],
    );
  }

  /**
   * Whether the node may start an election. It must be a voter in the latest configuration it knows to be committed, or
   * in a later one in its log (dissertation 4.2.2).
   */
  mayStartElection(node: NodeId, state: RaftState): boolean {
    const { entries } = this.memory.nodes[node]!;
    const known = entries.findLast(({ index }) => index <= state.commitIndex) ?? this.#committedAsOf(state.baseIndex);
    if (isVoter(known.configuration, node)) return true;
    return entries.some(({ index, configuration }) => index > state.commitIndex && isVoter(configuration, node));
  }

  #checkCandidate(node: NodeId, watched: WatchedNode, state: RaftState): void {
    if (watched.role === 'leader' || this.mayStartElection(node, state)) return;
    this.#reportNode(
      node,
      `${this.#view.nameOf(node)} starts an election only if it is a voter (dissertation 4.2.2)`,
      `it uses ${this.#name(state.configuration)}`,
    );
  }

  /** Checks that a leader steps down once its own removal is committed (dissertation 4.2.2). */
  #checkLeader(node: NodeId, { index, configuration }: LoggedConfiguration, state: RaftState): void {
    if (index > state.commitIndex || isVoter(configuration, node)) return;
    this.#reportNode(
      node,
      `${this.#view.nameOf(node)} steps down once it has committed its removal (dissertation 4.2.2)`,
      `it is still leader and uses ${this.#describe({ index, configuration })}`,
    );
  }

  /** Checks that the durable snapshot contains the configuration in effect at its last index (§7). */
  #checkSnapshot(node: NodeId, known: NodeMembership): void {
    const snapshot = durableSnapshot(this.#view, node);
    // The comparison is negated because a buggy node may write a snapshot with no last index.
    if (snapshot === undefined || !(snapshot.lastIndex > known.snapshotIndex)) return;
    known.snapshotIndex = snapshot.lastIndex;
    const expected = this.#committedAsOf(snapshot.lastIndex);
    if (snapshot.configuration.index === expected.index) return;
    this.#reportNode(
      node,
      `${this.#view.nameOf(node)}'s snapshot up to entry ${snapshot.lastIndex} has the configuration from ` +
        `${this.#describe(expected)}`,
      `it has the configuration from ${this.#describe(snapshot.configuration)}`,
    );
  }

  /** Checks that a node's new configuration does not allow two leaders. */
  #checkIntersections(node: NodeId): void {
    if (!this.#isElectable(node)) return;
    const mine = this.#latest(node);
    for (let other = 0; other < this.#clusterSize; other += 1) {
      if (other === node) continue;
      const theirs = this.#latest(other);
      if (theirs.index === mine.index && isSameConfiguration(mine.configuration, theirs.configuration)) continue;
      if (quorumsIntersect(mine.configuration, theirs.configuration) || !this.#isElectable(other)) continue;
      this.#reportNode(
        node,
        'any two nodes that could be elected at the same time have overlapping quorums',
        `${this.#view.nameOf(node)} uses ${this.#describe(mine)}, but ${this.#view.nameOf(other)} uses ` +
          `${this.#describe(theirs)}`,
      );
      return;
    }
  }

  /** Whether the node's log is up to date enough to win votes from a quorum (§5.4.1). */
  #isElectable(node: NodeId): boolean {
    const own: RaftState = this.#view.stateOf(node);
    const ownTerm = lastLogTerm(own);
    const { configuration } = this.#latest(node);
    let votes = 0;
    if (hasLostDisk(this.#view, node) || own.repairIndex !== 0) return false;
    for (let voter = 0; voter < this.#clusterSize; voter += 1) {
      const state: RaftState = this.#view.stateOf(voter);
      if (hasLostDisk(this.#view, voter) || state.repairIndex !== 0) continue;
      const term = lastLogTerm(state);
      if (term < ownTerm || (term === ownTerm && lastLogIndex(state) <= lastLogIndex(own))) votes |= 1 << voter;
    }
    return isQuorum(votes, voterSetsOf(configuration));
  }

  #describe({ index, configuration }: LoggedConfiguration): string {
    return `entry ${index} (${this.#name(configuration)})`;
  }

  #name(configuration: Configuration): string {
    const nodeNames = Array.from({ length: this.#clusterSize }, (_, node) => this.#view.nameOf(node));
    return `${describeConfiguration(configuration, nodeNames)}${configuration.autoLeave ? ', left automatically' : ''}`;
  }

  #reportNode(node: NodeId, expected: string, seen: string): void {
    this.#report.violation(CONFIGURATION_SAFETY, expected, seen, [node]);
  }
}

/** Explains why `after` can't directly follow `before`, or returns undefined if it can. */
function findStepError(before: Configuration, after: Configuration): string | undefined {
  if (isJoint(before)) {
    const leavesJoint = !isJoint(after) && votersThatDiffer(before.voters, after.voters) === 0;
    return leavesJoint ? undefined : 'a joint configuration must be followed by one with only its new voters';
  }
  if (isJoint(after)) {
    const keepsOldVoters = votersThatDiffer(before.voters, after.outgoing) === 0;
    return keepsOldVoters ? undefined : 'the joint configuration lists the wrong nodes as its old voters';
  }
  const count = votersThatDiffer(before.voters, after.voters);
  return count <= 1 ? undefined : `${count} voters differ`;
}
