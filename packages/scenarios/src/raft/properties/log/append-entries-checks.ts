/** Checks the probes and flow control of leaders, and that followers commit what AppendEntries allows (§5.3). */
import type { RaftState } from '@barksim/barkfs-nodes/raft';
import type { NodeId } from '@barksim/authoring';
import type { Reporter, WorldView } from '@barksim/authoring/protocols';
import { BOUNDED_WINDOW, COMMITS_AS_TOLD, PROBES_END_OF_LOG } from '../property-names.ts';
import { messageOf, type RaftEvent } from '../observed/raft-event.ts';
import { watchedLastIndex } from '../observed/watched-node.ts';

/** Runs when a follower has advanced its commit index. */
export function checkCommitsAsTold({ node, state, view, report }: RaftEvent): void {
  const message = messageOf(view);
  if (message?.type !== 'append-entries') return;
  const allowed = Math.min(message.leaderCommit, message.prevLogIndex + message.entries.length);
  if (state.commitIndex >= allowed) return;
  report.violation(
    COMMITS_AS_TOLD,
    `${view.nameOf(node)} commits up to ${allowed}, as AppendEntries allows`,
    `it has committed up to ${state.commitIndex}`,
    [node],
  );
}

/** Runs for the messages that a candidate sends in the event that elects it. No follower can have a later entry. */
export function checkFirstProbe({ node, before, view, report }: RaftEvent, to: NodeId, prevLogIndex: number): void {
  if (prevLogIndex <= watchedLastIndex(before)) return;
  report.violation(
    PROBES_END_OF_LOG,
    `the new leader ${view.nameOf(node)} first asks ${view.nameOf(to)} for entry ${watchedLastIndex(before)}`,
    `it asks for entry ${prevLogIndex}`,
    [node, to],
  );
}

export function checkBatchSize(from: NodeId, to: NodeId, count: number, view: WorldView, report: Reporter): void {
  const { maxEntriesPerMessage } = (view.stateOf(from) as RaftState).options;
  if (count <= maxEntriesPerMessage) return;
  report.violation(
    BOUNDED_WINDOW,
    `${view.nameOf(from)} sends at most ${maxEntriesPerMessage} entries per message`,
    `it sends ${count} to ${view.nameOf(to)}`,
    [from, to],
  );
}

/** Runs after a node has sent entries. */
export function checkWindows({ node, state, sent, view, report }: RaftEvent): void {
  if (state.role !== 'leader') return;
  const { maxInflightEntries, maxInflightMessages } = state.options;
  for (let peer = 0, rest = sent.entriesTo; rest !== 0; peer += 1, rest >>>= 1) {
    if ((rest & 1) === 0 || state.mode[peer] !== 'replicate') continue;
    const entries = state.nextIndex[peer]! - 1 - state.matchIndex[peer]!;
    const messages = maxInflightMessages === 0 ? 0 : state.inflight[peer]!.length;
    if (entries <= maxInflightEntries && messages <= maxInflightMessages) continue;
    report.violation(
      BOUNDED_WINDOW,
      `${view.nameOf(node)} has at most ${maxInflightEntries} entries${maxInflightMessages === 0 ? '' : ` and ${maxInflightMessages} messages`} in flight to ${view.nameOf(peer)}`,
      `it has ${entries} entries and ${messages} messages in flight`,
      [node, peer],
    );
  }
}
