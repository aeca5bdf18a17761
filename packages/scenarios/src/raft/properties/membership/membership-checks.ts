/**
 * Checks membership changes (dissertation, chapter 4).
 *
 * Configurations are read from the log itself, so the checks don't depend on the node's own bookkeeping.
 */
import type { NodeId } from '@barksim/authoring';
import {
  CONFIGURATION,
  isJoint,
  isVoter,
  lastLogIndex,
  lastLogTerm,
  NOBODY,
  termAt,
  votersThatDiffer,
  type ChangeRequest,
  type Configuration,
  type LogEntry,
  type LoggedConfiguration,
  type RaftState,
} from '@barksim/barkfs-nodes/raft';
import { hadDiskFault } from '../../../disk-faults.ts';
import { describeConfiguration } from '../../story.ts';
import { durableSnapshot, durableTerm, hasLostDisk, isInRepair, lastDurableIndex } from '../observed/disk-state.ts';
import { countIn, isQuorum, quorumsIntersect, setOf, voterSetsOf } from '../observed/node-sets.ts';
import { messageOf, type RaftEvent, type RaftRun } from '../observed/raft-event.ts';
import { watchedLastIndex } from '../observed/watched-node.ts';
import { CONFIGURATION_SAFETY, NEW_VOTER_CAUGHT_UP } from '../property-names.ts';
import { requestedConfiguration } from './requested-configuration.ts';

interface ConfigurationEntry extends LoggedConfiguration {
  readonly term: number;
}

export interface NodeMembership {
  /** The configuration entries in the node's log, in log order. */
  entries: ConfigurationEntry[];
  /** The index and term of the last log entry that was scanned for configurations. */
  readIndex: number;
  readTerm: number;
  baseIndex: number;
  /** Last index of the latest durable snapshot that was checked. */
  snapshotIndex: number;
  /** Whether a candidate has asked for the node's vote during its latest campaign, which may have started it. */
  isStandingIn: boolean;
}

/** Returns the latest configuration in a node's log. */
function latestOf(run: RaftRun, node: NodeId): LoggedConfiguration {
  const { entries, baseIndex } = run.memory.memberships[node]!;
  return entries.length > 0 ? entries[entries.length - 1]! : committedAsOf(run, baseIndex);
}

/** Returns the latest committed configuration up to an index. */
function committedAsOf({ memory }: RaftRun, index: number): LoggedConfiguration {
  const committed = memory.configurations;
  let at = committed.length - 1;
  while (at > 0 && committed[at]!.index > index) at -= 1;
  return committed[at]!;
}

/** Checks a running node's configuration. Must be called while `event.before` still holds its old state. */
export function checkMembership(event: RaftEvent): void {
  const { node, state, memory, view } = event;
  const known = memory.memberships[node]!;
  const isNew = scanConfigurations(event);
  const expected = latestOf(event, node);
  if (
    state.configurationIndex !== expected.index ||
    !isSameConfiguration(state.configuration, expected.configuration)
  ) {
    reportUnsafe(
      event,
      `${view.nameOf(node)} uses the latest configuration in its log, ${describe(event, expected)}`,
      `it uses ${describe(event, { index: state.configurationIndex, configuration: state.configuration })}`,
    );
    return;
  }
  if (isNew) checkNewConfiguration(event);
  if (state.role === 'candidate' || state.role === 'pre-candidate') checkCandidate(event);
  if (state.role === 'leader') checkLeader(event, expected);
  if (state.snapshotIndex > known.snapshotIndex) checkSnapshot(event, known);
}

export function checkMembershipAtBoot(event: RaftEvent): void {
  const known = event.memory.memberships[event.node]!;
  known.entries = [];
  known.readIndex = 0;
  known.readTerm = -1;
  checkMembership(event);
}

/** Records newly committed configurations, from index `before` (exclusive) to `index` (inclusive). */
export function recordCommittedConfigurations({ state, memory }: RaftEvent, before: number, index: number): void {
  for (let at = Math.max(before, state.baseIndex) + 1; at <= index; at += 1) {
    const entry = state.log[at - state.baseIndex - 1]!;
    if (entry.client === CONFIGURATION)
      memory.configurations.push({ index: at, configuration: entry.command as Configuration });
  }
}

/**
 * Scans the new log entries, or the whole log after a truncation, and returns whether it found a configuration.
 * Entries that `isOrdinaryStep` already inspected are skipped, since they can't be configurations.
 */
export function scanConfigurations({ node, state, before, memory }: RaftEvent): boolean {
  const known = memory.memberships[node]!;
  const { baseIndex, log } = state;
  const last = lastLogIndex(state);
  let from = known.readIndex + 1;
  if (known.readIndex > last || termAt(state, known.readIndex) !== known.readTerm) {
    from = baseIndex + 1;
    known.entries = [];
  } else {
    if (known.entries.length > 0 && known.entries[0]!.index <= baseIndex)
      known.entries = known.entries.filter(({ index }) => index > baseIndex);
    const followed = watchedLastIndex(before);
    const isUnchanged =
      known.readIndex > 0 && followed > baseIndex && log[followed - baseIndex - 1] === before.lastEntry;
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

function checkNewConfiguration(event: RaftEvent): void {
  const { node, state, before: watched, memory } = event;
  const { entries } = memory.memberships[node]!;
  const added = entries[entries.length - 1]!;
  const before = entries.length > 1 ? entries[entries.length - 2]! : committedAsOf(event, state.baseIndex);
  const isByLeader =
    watched.role === 'leader' && watched.term === state.currentTerm && added.term === state.currentTerm;
  if (isByLeader) {
    checkLeaderMayAppend(event, added, before);
    for (const voter of added.configuration.voters)
      if (!isVoter(before.configuration, voter)) checkNewVoter(event, voter, added.index);
  }
  const error = findStepError(before.configuration, added.configuration);
  if (error !== undefined) {
    reportUnsafe(
      event,
      `${describe(event, added)} follows ${describe(event, before)} in one step (dissertation 4.1, 4.3)`,
      error,
    );
  }
  checkIntersections(event);
}

function checkLeaderMayAppend(event: RaftEvent, added: LoggedConfiguration, before: LoggedConfiguration): void {
  const { node, state, memory, view } = event;
  const leader = `leader ${view.nameOf(node)}`;
  if (before.index > memory.table.lastCommitted && before.index > state.commitIndex) {
    reportUnsafe(
      event,
      `${leader}'s log has at most one uncommitted configuration (dissertation 4.1)`,
      `it appended ${describe(event, added)} after ${describe(event, before)}`,
    );
  }
  if (termAt(state, state.commitIndex) !== state.currentTerm) {
    reportUnsafe(
      event,
      `${leader} commits an entry from its own term (${state.currentTerm}) before appending a configuration ` +
        '(Ongaro, raft-dev, 2015)',
      `it appended ${describe(event, added)}, but its last committed entry (${state.commitIndex}) is from term ` +
        `${termAt(state, state.commitIndex)}`,
    );
  }
  const isAutomatic = state.log[added.index - state.baseIndex - 1]!.session === NOBODY;
  checkRequested(event, added, before, isAutomatic);
  if (isJoint(before.configuration) && before.index > memory.table.lastCommitted) checkJointIsDurable(event, before);
  if (isAutomatic && isJoint(before.configuration) && !before.configuration.autoLeave) {
    reportUnsafe(
      event,
      `${leader} leaves ${describe(event, before)} only on request, because auto-leave is off (dissertation 4.3)`,
      `it appended ${describe(event, added)} without a request`,
    );
  }
  if (state.role !== 'leader' && state.commitIndex < added.index) {
    reportUnsafe(
      event,
      `${leader} stays leader until the configuration it appended is committed (dissertation 4.2.2)`,
      `it became a ${state.role} before entry ${added.index} was committed`,
    );
  }
}

/**
 * Checks that both majorities have stored a joint configuration that the leader committed and exited within one
 * event. `raftKit` misses this case, because it only sees the configurations from before and after the event.
 */
function checkJointIsDurable(event: RaftEvent, joint: LoggedConfiguration): void {
  const { node: leader, view } = event;
  const holders = [...joint.configuration.voters, ...joint.configuration.outgoing].filter(
    (voter) => lastDurableIndex(view, voter) >= joint.index || hadDiskFault(view, voter) || isInRepair(view, voter),
  );
  const voters = voterSetsOf(joint.configuration);
  if (isQuorum(setOf(holders), voters)) return;
  reportUnsafe(
    event,
    `${view.nameOf(leader)} leaves ${describe(event, joint)} only after both majorities store it (dissertation 4.3)`,
    `it is durable on ${countIn(setOf(holders), voters)}`,
  );
}

/** Checks that a new configuration matches the `change-request` message, or correctly ends a joint configuration. */
function checkRequested(
  event: RaftEvent,
  added: LoggedConfiguration,
  before: LoggedConfiguration,
  isAutomatic: boolean,
): void {
  const { node, view } = event;
  const message = messageOf(view);
  const request: ChangeRequest | null = !isAutomatic && message?.type === 'change-request' ? message : null;
  if (request === null && !isAutomatic) return;
  const expected = requestedConfiguration(before.configuration, request);
  if (isSameConfiguration(expected, added.configuration)) return;
  reportUnsafe(
    event,
    `the change from ${describe(event, before)} results in ${describeMembers(event, expected)}`,
    `${view.nameOf(node)} appended ${describe(event, added)}`,
  );
}

/**
 * Checks that a new voter is at most `maxInflightEntries` behind the leader (dissertation 4.2.1). Skipped if the
 * voter has moved to a later term.
 */
function checkNewVoter({ node: leader, state, view, report }: RaftEvent, voter: NodeId, index: number): void {
  if (voter === leader || hasLostDisk(view, voter) || isInRepair(view, voter)) return;
  if (durableTerm(view, voter) > state.currentTerm) return;
  const last = lastDurableIndex(view, voter);
  if (last + state.options.maxInflightEntries >= index - 1) return;
  report.violation(
    NEW_VOTER_CAUGHT_UP,
    `${view.nameOf(voter)} is at most ${state.options.maxInflightEntries} entries behind when entry ` +
      `${index} makes it a voter`,
    `its durable log ends at entry ${last}`,
    [leader, voter],
  );
}

/**
 * Whether the node may start an election. It must be a voter in the latest configuration it knows to be committed, or
 * in a later one in its log (dissertation 4.2.2).
 */
export function mayStartElection(event: RaftEvent): boolean {
  const { node, state, memory } = event;
  const { entries } = memory.memberships[node]!;
  const known = entries.findLast(({ index }) => index <= state.commitIndex) ?? committedAsOf(event, state.baseIndex);
  if (isVoter(known.configuration, node)) return true;
  return entries.some(({ index, configuration }) => index > state.commitIndex && isVoter(configuration, node));
}

/** A node that isn't a voter may only start an election because a candidate has asked for its vote. */
function checkCandidate(event: RaftEvent): void {
  const { node, state, before, memory, view } = event;
  const known = memory.memberships[node]!;
  const handled = messageOf(view)?.type;
  const isAsked = handled === 'request-vote' || handled === 'pre-vote-request';
  if (isAsked || before.role === 'follower') known.isStandingIn = isAsked;
  if (known.isStandingIn || before.role === 'leader' || mayStartElection(event)) return;
  reportUnsafe(
    event,
    `${view.nameOf(node)} starts an election only if it is a voter (dissertation 4.2.2)`,
    `it uses ${describeMembers(event, state.configuration)}`,
  );
}

/** Checks that a leader steps down once its own removal is committed (dissertation 4.2.2). */
function checkLeader(event: RaftEvent, { index, configuration }: LoggedConfiguration): void {
  const { node, state, view } = event;
  if (index > state.commitIndex || isVoter(configuration, node)) return;
  // A leader that was elected without being a voter first has to bring the voters up to date.
  if (termAt(state, state.commitIndex) !== state.currentTerm) return;
  reportUnsafe(
    event,
    `${view.nameOf(node)} steps down once it has committed its removal (dissertation 4.2.2)`,
    `it is still leader and uses ${describe(event, { index, configuration })}`,
  );
}

/** Checks that the durable snapshot contains the configuration in effect at its last index (§7). */
function checkSnapshot(event: RaftEvent, known: NodeMembership): void {
  const { node, view } = event;
  const snapshot = durableSnapshot(view, node);
  // The comparison is negated because a buggy node may write a snapshot with no last index.
  if (snapshot === undefined || !(snapshot.lastIndex > known.snapshotIndex)) return;
  known.snapshotIndex = snapshot.lastIndex;
  const expected = committedAsOf(event, snapshot.lastIndex);
  if (snapshot.configuration.index === expected.index) return;
  reportUnsafe(
    event,
    `${view.nameOf(node)}'s snapshot up to entry ${snapshot.lastIndex} has the configuration from ` +
      `${describe(event, expected)}`,
    `it has the configuration from ${describe(event, snapshot.configuration)}`,
  );
}

/** Checks that a node's new configuration does not allow two leaders. */
function checkIntersections(event: RaftEvent): void {
  const { node, clusterSize, view } = event;
  if (!isElectable(event, node)) return;
  const mine = latestOf(event, node);
  for (let other = 0; other < clusterSize; other += 1) {
    if (other === node) continue;
    const theirs = latestOf(event, other);
    if (theirs.index === mine.index && isSameConfiguration(mine.configuration, theirs.configuration)) continue;
    if (quorumsIntersect(mine.configuration, theirs.configuration) || !isElectable(event, other)) continue;
    reportUnsafe(
      event,
      'any two nodes that could be elected at the same time have overlapping quorums',
      `${view.nameOf(node)} uses ${describe(event, mine)}, but ${view.nameOf(other)} uses ` +
        `${describe(event, theirs)}`,
    );
    return;
  }
}

/** Whether the node's log is up to date enough to win votes from a quorum (§5.4.1). */
function isElectable(run: RaftRun, node: NodeId): boolean {
  const { clusterSize, view } = run;
  const own: RaftState = view.stateOf(node);
  const ownTerm = lastLogTerm(own);
  const { configuration } = latestOf(run, node);
  let votes = 0;
  if (hasLostDisk(view, node) || own.repairIndex !== 0) return false;
  for (let voter = 0; voter < clusterSize; voter += 1) {
    const state: RaftState = view.stateOf(voter);
    if (hasLostDisk(view, voter) || state.repairIndex !== 0) continue;
    const term = lastLogTerm(state);
    if (term < ownTerm || (term === ownTerm && lastLogIndex(state) <= lastLogIndex(own))) votes |= 1 << voter;
  }
  return isQuorum(votes, voterSetsOf(configuration));
}

function describe(run: RaftRun, { index, configuration }: LoggedConfiguration): string {
  return `entry ${index} (${describeMembers(run, configuration)})`;
}

function describeMembers({ clusterSize, view }: RaftRun, configuration: Configuration): string {
  const nodeNames = Array.from({ length: clusterSize }, (_, node) => view.nameOf(node));
  return `${describeConfiguration(configuration, nodeNames)}${configuration.autoLeave ? ', left automatically' : ''}`;
}

function reportUnsafe({ node, report }: RaftEvent, expected: string, seen: string): void {
  report.violation(CONFIGURATION_SAFETY, expected, seen, [node]);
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

function isSameConfiguration(one: Configuration, other: Configuration): boolean {
  return (
    isSameList(one.voters, other.voters) &&
    isSameList(one.outgoing, other.outgoing) &&
    isSameList(one.learners, other.learners) &&
    isSameList(one.learnersNext, other.learnersNext) &&
    one.autoLeave === other.autoLeave
  );
}

function isSameList(one: readonly NodeId[], other: readonly NodeId[]): boolean {
  return one.length === other.length && one.every((node, at) => node === other[at]);
}
