/** Commits and applies entries (§5.3). */
import { serveAwaitedReads } from './reads/follower-reads.ts';
import type { RaftCore } from './core.ts';
import { endRepairIfDone } from './recovery/damaged-log.ts';
import { entryAt } from './log.ts';
import { applyConfiguration } from './membership/in-force.ts';
import type { LogEntry } from './messages.ts';
import { CONFIGURATION, SERVICE } from './messages.ts';
import { admitOperation, advanceLogTime, replyToClient, sessionOf } from './sessions.ts';
import { compactAppliedLog, takeSnapshotIfDue } from './snapshots/snapshot.ts';
import type { RaftState } from './state.ts';
import type { RaftHost } from './storage.ts';

/** Advances the commit index, applies the new entries, and takes a snapshot if one is due. */
export function commitAndApply(core: RaftCore, state: RaftState, index: number, host: RaftHost): void {
  const appliedBefore = state.lastApplied;
  state.commitIndex = index;
  const last = core.rules.lastApplicable(state);
  const isBounded = state.options.sessionLimit > 0;
  while (state.lastApplied < last) {
    state.lastApplied += 1;
    const entry = entryAt(state, state.lastApplied);
    if (isBounded) advanceLogTime(core, state, entry, host);
    if (entry.client >= 0) applyOnce(core, state, entry, host);
    else if (entry.client === CONFIGURATION) applyConfiguration(core, state, entry, state.lastApplied, host);
    else if (entry.client === SERVICE) applyOfService(core, state, entry, host);
  }
  const isServicePending = core.service !== null && state.role === 'leader' && state.leading === null;
  if (isServicePending && core.rules.hasCommittedInTerm(state)) core.service.lead(state, host);
  if (state.awaitedReads.length > 0) serveAwaitedReads(core, state, host);
  if (state.repairIndex !== 0) endRepairIfDone(core, state, host);
  takeSnapshotIfDue(core, state, host);
  compactAppliedLog(core, state, appliedBefore, host);
}

/** Applies an operation unless it is a duplicate (dissertation 6.3). The leader replies either way. */
function applyOnce(core: RaftCore, state: RaftState, entry: LogEntry, host: RaftHost): void {
  const known = sessionOf(state, entry.client);
  if (state.options.sessionLimit > 0) {
    if (!admitOperation(core, state, known, entry, host)) return;
  } else if (core.rules.isExpired(known, entry.session)) return;
  if (!core.rules.isDuplicate(known, entry.session, entry.sequence)) {
    known.result = core.machine.apply(state.machine, entry.command);
    known.session = entry.session;
    known.sequence = entry.sequence;
  }
  if (core.rules.repliesToClient(state, entry)) replyToClient(known, entry.client, entry.session, entry.sequence, host);
}

function applyOfService(core: RaftCore, state: RaftState, { command }: LogEntry, host: RaftHost): void {
  const result = core.machine.apply(state.machine, command);
  core.service?.onApplied(state, command, result, host);
}
