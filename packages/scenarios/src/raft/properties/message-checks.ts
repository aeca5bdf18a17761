/** Routes messages to their checks. `extension-observer.ts` handles AppendEntries and its replies, for speed. */
import type { NodeId } from '@barksim/authoring';
import type { RaftMessage } from '@barksim/barkfs-nodes/raft';
import { checkReadIndex, checkRoundReply, recordRound } from './clients/read-checks.ts';
import {
  checkGrantedVote,
  checkPreVote,
  checkPreVoteRequest,
  checkRefusedVote,
  checkVoteRequest,
  recordTimeoutNow,
} from './elections/campaign-checks.ts';
import { checkElectionNotOverdue, onTimerReset } from './elections/election-timer-checks.ts';
import { checkTargetIsUpToDate, checkTargetStartsElection, checkTransferStarts } from './elections/transfer-checks.ts';
import { checkEntriesAfterSnapshot, checkNextChunk } from './log/snapshot-transfer-checks.ts';
import { checkChangeRequest } from './membership/change-request-checks.ts';
import type { RaftEvent } from './observed/raft-event.ts';

/** Checks how a node reacted to a message. */
export function checkReceivedMessage(event: RaftEvent, message: RaftMessage): void {
  switch (message.type) {
    case 'change-request':
      return checkChangeRequest(event, message);
    case 'snapshot-chunk-reply':
      return checkNextChunk(event, message);
    case 'snapshot-reply':
      return checkEntriesAfterSnapshot(event, message);
    case 'timeout-now':
      return checkTargetStartsElection(event, message);
    case 'transfer-leadership':
      return checkTransferStarts(event, message);
    default:
  }
}

/** The sender's handler is still running, so these checks rely on its disk and earlier messages more than its state. */
export function checkSentMessage(event: RaftEvent, to: NodeId, message: RaftMessage): void {
  switch (message.type) {
    case 'request-vote':
      checkVoteRequest(event, message);
      break;
    case 'vote':
      if (message.granted) {
        checkGrantedVote(event, to, message);
        event.before.sentVoteTerm = message.term;
        event.before.sentVote = to;
        onTimerReset(event);
      } else {
        if (message.requestTerm === message.term) checkRefusedVote(event, to, message.term);
        checkElectionNotOverdue(event);
      }
      break;
    case 'pre-vote-request':
      checkPreVoteRequest(event, message);
      break;
    case 'pre-vote':
      checkPreVote(event, to, message);
      checkElectionNotOverdue(event);
      break;
    case 'timeout-now':
      recordTimeoutNow(event, to, message.term);
      checkTargetIsUpToDate(event, to, message);
      break;
    case 'read-round':
      recordRound(event, message);
      break;
    case 'read-round-reply':
      checkRoundReply(event, to, message);
      break;
    case 'read-index-reply':
      checkReadIndex(event, message);
      break;
    default:
  }
}
