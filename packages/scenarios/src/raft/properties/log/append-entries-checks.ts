/** Checks log probing and flow control on leaders, and commit index updates on followers (§5.3). */
import type { RaftState } from '@barksim/barkfs-nodes/raft';
import type { NodeId } from '@barksim/authoring';
import type { Reporter, WorldView } from '@barksim/authoring/protocols';
import { BOUNDED_RESENDS, BOUNDED_WINDOW, COMMITS_AS_TOLD, PROBES_END_OF_LOG } from '../property-names.ts';
import { messageOf, type RaftEvent } from '../observed/raft-event.ts';
import { watchedLastIndex } from '../observed/watched-node.ts';

/**
 * A leader may send this many messages for each entry that a follower acknowledges, plus the spare ones. One lost or
 * overtaken message wastes those behind it, and that can happen several times in a row.
 */
const MESSAGES_PER_ENTRY = 10;
const SPARE_MESSAGES = 300;

/** Counts the messages with entries that a term's leader has sent to a follower since it acknowledged `fromIndex`. */
export interface CatchUp {
  term: number;
  fromIndex: number;
  messages: number;
}

/** Checks that a follower advanced its commit index as far as the AppendEntries message allows. */
export function checkCommitsAsTold({ node, state, view, report }: RaftEvent): void {
  const message = messageOf(view);
  if (message?.type !== 'append-entries') return;
  const allowed = Math.min(message.leaderCommit, message.prevLogIndex + message.entries.length);
  if (state.commitIndex >= allowed) return;
  report.violation(
    COMMITS_AS_TOLD,
    `${view.nameOf(node)} commits up to ${allowed}, as AppendEntries allows`,
    `it only committed up to entry ${state.commitIndex}`,
    [node],
  );
}

/** Checks that a new leader's first AppendEntries doesn't probe past the end of the log it had as a candidate. */
export function checkFirstProbe({ node, before, view, report }: RaftEvent, to: NodeId, prevLogIndex: number): void {
  if (prevLogIndex <= watchedLastIndex(before)) return;
  report.violation(
    PROBES_END_OF_LOG,
    `the new leader ${view.nameOf(node)} first probes ${view.nameOf(to)} at entry ${watchedLastIndex(before)}`,
    `it probed at entry ${prevLogIndex}`,
    [node, to],
  );
}

export function checkBatchSize(from: NodeId, to: NodeId, count: number, view: WorldView, report: Reporter): void {
  const { maxEntriesPerMessage } = (view.stateOf(from) as RaftState).options;
  if (count <= maxEntriesPerMessage) return;
  report.violation(
    BOUNDED_WINDOW,
    `${view.nameOf(from)} sends at most ${maxEntriesPerMessage} entries per message`,
    `it sent ${count} to ${view.nameOf(to)}`,
    [from, to],
  );
}

/** Checks that a leader that just sent entries is still within each follower's in-flight limits. */
export function checkWindows({ node, state, sent, view, report }: RaftEvent): void {
  if (state.role !== 'leader') return;
  const { maxInflightEntries, maxInflightMessages } = state.options;
  for (let peer = 0, rest = sent.entriesTo; rest !== 0; peer += 1, rest >>>= 1) {
    if ((rest & 1) === 0 || state.mode[peer] !== 'replicate') continue;
    const entries = state.nextIndex[peer]! - 1 - state.matchIndex[peer]!;
    const messages = maxInflightMessages === 0 ? 0 : state.inflight[peer]!.length;
    if (entries <= maxInflightEntries && messages <= maxInflightMessages) continue;
    const messageLimit = maxInflightMessages === 0 ? '' : ` and ${maxInflightMessages} messages`;
    report.violation(
      BOUNDED_WINDOW,
      `${view.nameOf(node)} has at most ${maxInflightEntries} entries${messageLimit} in flight to ${view.nameOf(peer)}`,
      `it has ${entries} entries and ${messages} messages in flight`,
      [node, peer],
    );
  }
}

/** Counts a message with entries, and checks that the follower's progress justifies the number sent so far. */
export function checkResends({ node, state, memory, view, report }: RaftEvent, follower: NodeId): void {
  const catchUp = memory.catchUps[follower]!;
  const match = state.matchIndex[follower]!;
  const entries = match - catchUp.fromIndex;
  const excess = catchUp.messages - entries * MESSAGES_PER_ENTRY;
  // Start over whenever there is no excess, so that earlier progress can't hide a storm. The match index drops if the
  // follower has lost entries.
  if (excess <= 0 || entries < 0 || catchUp.term !== state.currentTerm) {
    catchUp.term = state.currentTerm;
    catchUp.fromIndex = match;
    catchUp.messages = 0;
  } else if (excess >= SPARE_MESSAGES) {
    report.violation(
      BOUNDED_RESENDS,
      `${view.nameOf(node)} sends ${view.nameOf(follower)} at most ${MESSAGES_PER_ENTRY} messages per missing entry`,
      `after ${catchUp.messages} messages, the match index has only gone from ${catchUp.fromIndex} to ${match}`,
      [node, follower],
    );
  }
  catchUp.messages += 1;
}
