/**
 * Checks messages as they are sent. The sender's handler is still running at that point, so these checks mostly rely on
 * its disk and earlier messages rather than its state.
 *
 * AppendEntries and its replies make up nearly all traffic, and are handled directly in `extension-observer.ts`.
 */
import type { RaftMessage } from '@barksim/barkfs-nodes/raft';
import type { NodeId } from '@barksim/authoring';
import { checkElectionNotOverdue, onTimerReset } from './elections/election-timer-checks.ts';
import type { RaftEvent } from './observed/raft-event.ts';
import type { StatefulChecks } from './stateful-checks.ts';
import { checkTargetIsUpToDate } from './elections/transfer-checks.ts';

export function checkMessage(
  event: RaftEvent,
  to: NodeId,
  message: RaftMessage,
  { campaigns, membership, reads }: StatefulChecks,
): void {
  const { node: from, before: watched, view, report } = event;
  switch (message.type) {
    case 'request-vote':
      campaigns.onRequestVote(from, message);
      break;
    case 'vote':
      if (message.granted) {
        campaigns.onVoteGranted(from, to, message);
        watched.sentVoteTerm = message.term;
        watched.sentVote = to;
        onTimerReset(watched, from, view);
      } else {
        if (message.requestTerm === message.term) campaigns.onVoteRefused(from, to, message.term);
        checkElectionNotOverdue(event, membership);
      }
      break;
    case 'pre-vote-request':
      campaigns.onPreVoteRequest(from, message);
      break;
    case 'pre-vote':
      campaigns.onPreVote(from, to, message, watched);
      checkElectionNotOverdue(event, membership);
      break;
    case 'timeout-now':
      campaigns.onTimeoutNow(to, message.term);
      checkTargetIsUpToDate(from, to, message, view, report);
      break;
    case 'read-round':
      reads.onRound(from, message);
      break;
    case 'read-round-reply':
      reads.onRoundReply(from, to, message);
      break;
    case 'read-index-reply':
      reads.onReadIndex(from, message);
      break;
    default:
  }
}
