/** Checks the AppendEntries messages of leaders: the previous entry (§5.3), and flow control (etcd's Inflights). */
import type { AppendEntries, RaftState } from '@barksim/barkfs-nodes/raft';
import type { NodeId } from '@barksim/authoring';
import type { Reporter, WorldView } from '@barksim/authoring/observers';
import type { LogTable } from './log-table.ts';
import { hasConflicting, rowAt } from './log-table.ts';
import { BOUNDED_WINDOW, PREVIOUS_ENTRY_TRUE } from './property-names.ts';
import type { RaftEvent } from './raft-event.ts';
import type { WatchedNode } from './watched-node.ts';

/** Says nothing about entries that the table no longer has. */
export function checkPreviousEntry(
  from: NodeId,
  { term, prevLogIndex, prevLogTerm }: AppendEntries,
  watched: WatchedNode,
  table: LogTable,
  view: WorldView,
  report: Reporter,
): void {
  // Usually, it is the last entry of the sender.
  if (prevLogTerm === watched.lastTerm && prevLogIndex === watched.baseIndex + watched.length) return;
  if (prevLogIndex === 0 && prevLogTerm === 0) return;
  const row = rowAt(table, prevLogIndex);
  const exists =
    row === undefined
      ? prevLogTerm > 0
      : row.entry.term === prevLogTerm || hasConflicting(table, prevLogIndex, prevLogTerm);
  if (exists) return;
  report.violation(
    PREVIOUS_ENTRY_TRUE,
    `the previous entry in AppendEntries of ${view.nameOf(from)} in term ${term} exists or has existed`,
    `no log has ever held an entry ${prevLogIndex} of term ${prevLogTerm}`,
    [from],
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
