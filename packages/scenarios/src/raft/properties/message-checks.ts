/**
 * Checks a message when it is sent. The handler of the sender is still running, so these checks use the disk of the
 * sender and its earlier messages, and rarely its state.
 *
 * `raft-observer.ts` handles AppendEntries and their replies, which are nearly all of the traffic.
 */
import type { RaftMessage } from '@barksim/barkfs-nodes/raft';
import type { NodeId } from '@barksim/authoring';
import type { DurabilityChecks } from './durability-checks.ts';
import { checkElectionNotOverdue, onTimerReset } from './election-timer-checks.ts';
import type { RaftEvent } from './raft-event.ts';
import type { StatefulChecks } from './stateful-checks.ts';
import { checkTargetIsUpToDate } from './transfer-checks.ts';

export function checkMessage(
  event: RaftEvent,
  to: NodeId,
  message: RaftMessage,
  { campaigns, elections, membership, reads }: StatefulChecks,
  durability: DurabilityChecks,
): void {
  const { node: from, before: watched, view, report } = event;
  switch (message.type) {
    case 'request-vote':
      campaigns.onRequestVote(from, message);
      durability.onTerm(from, message, watched);
      break;
    case 'vote':
      durability.onTerm(from, message, watched);
      if (message.granted) {
        elections.onVoteSent(from, to, message);
        durability.onVote(from, to, message, watched);
        onTimerReset(watched, from, view);
      } else {
        if (message.requestTerm === message.term) campaigns.onVoteRefused(from, to, message.term);
        checkElectionNotOverdue(event, membership);
      }
      break;
    case 'pre-vote-request':
      campaigns.onPreVoteRequest(from, message);
      durability.onTerm(from, message, watched);
      break;
    case 'pre-vote':
      campaigns.onPreVote(from, to, message, watched);
      durability.onTerm(from, message, watched);
      checkElectionNotOverdue(event, membership);
      break;
    case 'timeout-now':
      campaigns.onTimeoutNow(to, message.term);
      checkTargetIsUpToDate(from, to, message, view, report);
      break;
    case 'install-snapshot':
    case 'install-snapshot-chunk':
    case 'snapshot-chunk-reply':
      durability.onTerm(from, message, watched);
      break;
    case 'snapshot-reply':
      durability.onTerm(from, message, watched);
      if (message.matchIndex > 0) durability.onSnapshotReply(from, message, watched);
      break;
    case 'entries-lost':
      watched.lossTerm = message.term;
      durability.onTerm(from, message, watched);
      break;
    case 'read-round':
      reads.onRound(from, message);
      break;
    case 'read-round-reply':
      reads.onRoundReply(from, to, message);
      durability.onTerm(from, message, watched);
      break;
    case 'read-index-reply':
      reads.onReadIndex(from, message);
      break;
    default:
  }
}
