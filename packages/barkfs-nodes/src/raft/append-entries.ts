/** The follower's side of log replication (§5.3). */
import type { NodeId } from '@barksim/authoring';
import { commitAndApply } from './commit.ts';
import type { RaftCore } from './core.ts';
import { reportLostEntries } from './recovery/damaged-log.ts';
import { onConfigurationAppended, onLogTruncated } from './membership/in-force.ts';
import type { AppendEntries } from './messages.ts';
import { CONFIGURATION } from './messages.ts';
import { followLeader, restartElectionTimer } from './roles.ts';
import type { RaftState } from './state.ts';
import type { RaftHost } from './storage.ts';
import { appendEntry, truncateLog } from './storage.ts';

export function onAppendEntries(
  core: RaftCore,
  state: RaftState,
  message: AppendEntries,
  leader: NodeId,
  host: RaftHost,
): void {
  const rules = core.rules;
  if (rules.isStaleLeader(state, message.term)) {
    refuse(core, state, message, leader, host);
    return;
  }
  followLeader(core, state, message.term, leader, host);
  restartElectionTimer(state, host);
  // After a restart, don't append until the pending truncation of the on-disk log is done.
  if (state.cutsLogFrom > 0) return;
  if (!rules.previousEntryMatches(state, message.prevLogIndex, message.prevLogTerm)) {
    if (rules.hasLostEntries(state, message.prevLogIndex)) reportLostEntries(state, message, leader, host);
    else refuse(core, state, message, leader, host);
    return;
  }
  appendNewEntries(core, state, message, host);
  // Later entries in the log may differ from the leader's.
  const acknowledged = message.prevLogIndex + message.entries.length;
  host.sendWhenDurable(leader, {
    type: 'append-reply',
    term: state.currentTerm,
    success: true,
    prevLogIndex: message.prevLogIndex,
    matchIndex: acknowledged,
    conflictTerm: 0,
    conflictIndex: 0,
    memberSession: message.memberSession,
  });
  const commit = rules.followerCommitIndex(state, message.leaderCommit, acknowledged);
  if (commit > state.commitIndex) commitAndApply(core, state, commit, host);
}

/** Removes conflicting entries, and appends the new ones (§5.3). */
function appendNewEntries(core: RaftCore, state: RaftState, message: AppendEntries, host: RaftHost): void {
  const entries = message.entries;
  const conflict = core.rules.firstConflict(state, message.prevLogIndex, entries);
  if (conflict !== 0) {
    host.probe.sometimes('raft/log-truncated');
    truncateLog(state, conflict);
    onLogTruncated(core, state, conflict);
  }
  const held = core.rules.entriesHeld(state, message.prevLogIndex);
  for (let i = held; i < entries.length; i += 1) {
    const entry = entries[i]!;
    appendEntry(core, state, entry, host);
    if (entry.client === CONFIGURATION) onConfigurationAppended(core, state, entry);
  }
}

/** Rejects the entries, with a hint about where the logs might match (§5.3, fast backtracking). */
function refuse(core: RaftCore, state: RaftState, message: AppendEntries, leader: NodeId, host: RaftHost): void {
  const term = core.rules.conflictTerm(state, message.prevLogIndex);
  host.sendWhenDurable(leader, {
    type: 'append-reply',
    term: state.currentTerm,
    success: false,
    prevLogIndex: message.prevLogIndex,
    matchIndex: 0,
    conflictTerm: term,
    conflictIndex: core.rules.conflictIndex(state, message.prevLogIndex, term),
    memberSession: message.memberSession,
  });
}
