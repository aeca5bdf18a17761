/** Checks how a leader handles the replies to a snapshot (§7; dissertation 5.1). */
import type { RaftState, SnapshotChunkReply, SnapshotReply } from '@barksim/barkfs-nodes/raft';
import type { NodeId } from '@barksim/authoring';
import { SNAPSHOT_MODE_ENDS, TRANSFER_FOLLOWS_ANSWERS } from '../property-names.ts';
import type { RaftEvent } from '../observed/raft-event.ts';

/** Checks that the leader sends the snapshot chunk that a follower asks for, even if that means starting over. */
export function checkNextChunk({ node, state, view, report }: RaftEvent, reply: SnapshotChunkReply): void {
  const follower = view.handledFrom;
  const outgoing = state.outgoing[follower] ?? null;
  if (outgoing === null || !isCurrentReply(reply, follower, state) || state.mode[follower] !== 'snapshot') return;
  if (reply.lastIndex !== outgoing.lastIndex || reply.lastTerm !== outgoing.lastTerm) return;
  // If the transfer has advanced, its offset no longer matches the acknowledged chunk.
  if (reply.offset !== outgoing.offset || reply.nextOffset === outgoing.offset) return;
  report.violation(
    TRANSFER_FOLLOWS_ANSWERS,
    `${view.nameOf(node)} resumes sending its snapshot (up to entry ${outgoing.lastIndex}) at offset ` +
      `${reply.nextOffset}, as ${view.nameOf(follower)} requested`,
    `it stayed at offset ${outgoing.offset}`,
    [node, follower],
  );
}

/** Checks that the leader goes back to sending entries, unless it has since compacted past the installed snapshot. */
export function checkEntriesAfterSnapshot({ node, state, view, report }: RaftEvent, reply: SnapshotReply): void {
  const follower = view.handledFrom;
  if (!isCurrentReply(reply, follower, state) || state.mode[follower] !== 'snapshot') return;
  if (reply.matchIndex < state.baseIndex) return;
  report.violation(
    SNAPSHOT_MODE_ENDS,
    `${view.nameOf(node)} sends entries to ${view.nameOf(follower)}, which has installed a snapshot up to entry ` +
      `${reply.matchIndex}`,
    `it is still sending snapshots, although its log has every entry after ${state.baseIndex}`,
    [node, follower],
  );
}

/** Whether the reply is from the leader's term, and its sender has been a member ever since sending it. */
function isCurrentReply(
  { term, memberSession }: SnapshotReply | SnapshotChunkReply,
  follower: NodeId,
  { role, currentTerm, memberSession: epochs }: RaftState,
): boolean {
  return role === 'leader' && term === currentTerm && memberSession === epochs[follower];
}
