/** Keeps track of the active configuration as the log changes (dissertation 4.1). */
import type { RaftCore } from '../core.ts';
import { lastLogIndex } from '../log.ts';
import type { LogEntry, LoggedConfiguration, Snapshot } from '../messages.ts';
import { CONFIGURATION, NOBODY } from '../messages.ts';
import type { RaftOptions } from '../options.ts';
import { NOT_A_MEMBER, type RaftState } from '../state.ts';
import type { RaftHost } from '../storage.ts';
import type { Configuration } from './configuration.ts';
import { isJoint, isVoter, membersOf, votersOnly } from './configuration.ts';

/** Returns the cluster's initial configuration, in which all nodes but the last `spareCount` are voters. */
export function firstConfiguration({
  firstNode = 0,
  clusterSize,
  spareCount,
}: Pick<RaftOptions, 'firstNode' | 'clusterSize' | 'spareCount'>): LoggedConfiguration {
  const voters: number[] = [];
  for (let node = firstNode; node < clusterSize - spareCount; node += 1) voters.push(node);
  return { index: 0, configuration: votersOnly(voters) };
}

/** Loads the configuration entries that follow the snapshot at boot. */
export function readConfigurations(core: RaftCore, state: RaftState): void {
  const snapshotIndex = state.snapshotIndex;
  for (let position = 0; position < state.log.length; position += 1) {
    const entry = state.log[position]!;
    const index = state.baseIndex + position + 1;
    if (entry.client !== CONFIGURATION || index <= snapshotIndex) continue;
    core.rules.recordConfiguration(state, index, entry.command as Configuration);
  }
  updateConfiguration(core, state);
}

/** Handles a configuration entry that was just appended. */
export function onConfigurationAppended(core: RaftCore, state: RaftState, entry: LogEntry): void {
  core.rules.recordConfiguration(state, lastLogIndex(state), entry.command as Configuration);
  updateConfiguration(core, state);
}

/** Handles the removal of all entries from `index` on. */
export function onLogTruncated(core: RaftCore, state: RaftState, index: number): void {
  core.rules.rollBackConfigurations(state, index);
  updateConfiguration(core, state);
}

/** Handles a committed configuration entry. The leader notifies the node that requested the change. */
export function applyConfiguration(
  core: RaftCore,
  state: RaftState,
  entry: LogEntry,
  index: number,
  host: RaftHost,
): void {
  updateConfiguration(core, state);
  if (!core.rules.repliesToOperator(state, entry)) return;
  host.probe.sometimes('raft/configuration-committed');
  host.send(entry.session, {
    type: 'change-reply',
    sequence: entry.sequence,
    outcome: 'done',
    reason: '',
    leader: state.self,
    current: { index, configuration: entry.command as Configuration },
    isCommitted: true,
  });
}

/** Adopts the snapshot's configuration, and keeps any later ones whose entries are still in the log. */
export function onSnapshotInstalled(core: RaftCore, state: RaftState, snapshot: Snapshot): void {
  const last = lastLogIndex(state);
  const later = state.configurations.filter(({ index }) => index > snapshot.lastIndex && index <= last);
  state.configurations = [snapshot.configuration, ...later];
  updateConfiguration(core, state);
}

/** Discards configurations that can't become active again, even if the log is truncated. */
export function forgetConfigurationsBefore(state: RaftState, kept: LoggedConfiguration): void {
  const { configurations } = state;
  let count = 0;
  while (count < configurations.length - 1 && configurations[count]!.index < kept.index) count += 1;
  if (count > 0) configurations.splice(0, count);
}

function updateConfiguration(core: RaftCore, state: RaftState): void {
  const { index, configuration } = core.rules.configurationInForce(state);
  const before = state.peers;
  state.configuration = configuration;
  state.configurationIndex = index;
  state.peers = membersOf(configuration).filter((node) => node !== state.self);
  state.isChangeUnfinished = isJoint(configuration) || !isVoter(configuration, state.self);
  if (state.role === 'leader') updateMembers(core, state, before);
}

/** Starts tracking replication to newly added nodes, and stops tracking removed ones. */
function updateMembers(core: RaftCore, state: RaftState, before: readonly number[]): void {
  // End a leadership transfer to a node that is no longer a voter.
  if (before.includes(state.transferTarget) && !isVoter(state.configuration, state.transferTarget))
    state.transferTarget = NOBODY;
  for (const node of before) {
    if (state.peers.includes(node)) continue;
    state.memberSession[node] = NOT_A_MEMBER;
    // Cancel any snapshot transfer, so that it no longer holds back log compaction.
    state.outgoing[node] = null;
  }
  for (const node of state.peers) {
    if (before.includes(node)) continue;
    state.memberSession[node] = state.configurationIndex;
    core.rules.initializeProgress(state, node, lastLogIndex(state) + 1);
  }
}
