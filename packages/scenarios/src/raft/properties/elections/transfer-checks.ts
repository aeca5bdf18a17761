/** Checks leadership transfers (dissertation 3.10). */
import type { NodeId } from '@barksim/authoring';
import { isVoter, lastLogIndex, NOBODY, type TimeoutNow, type TransferLeadership } from '@barksim/barkfs-nodes/raft';
import { durableTerm, hasLostDisk, isInRepair, lastDurableIndex } from '../observed/disk-state.ts';
import type { RaftEvent } from '../observed/raft-event.ts';
import { watchedLastIndex } from '../observed/watched-node.ts';
import {
  STANDS_WHEN_ASKED,
  TRANSFER_CARRIED_OUT,
  TRANSFER_TARGET_CAUGHT_UP,
  TRANSFER_TARGET_STANDS,
  TRANSFER_TARGET_VOTES,
} from '../property-names.ts';

/** Checks that a leader only sends TimeoutNow to a node whose durable log has caught up with its own. */
export function checkTargetIsUpToDate(event: RaftEvent, target: NodeId, message: TimeoutNow): void {
  const { node: leader, view, report } = event;
  const { term, lastLogIndex: required } = message;
  if (durableTerm(view, target) > term) return;
  const last = lastDurableIndex(view, target);
  if (last >= required || hasLostDisk(view, target) || isInRepair(view, target)) return;
  report.violation(
    TRANSFER_TARGET_CAUGHT_UP,
    `${view.nameOf(target)}'s durable log reaches entry ${required} before ${view.nameOf(leader)} sends TimeoutNow`,
    `the log ends at entry ${last}`,
    [leader, target],
  );
}

/** Checks that TimeoutNow was sent to another voter. A target that was removed in the same event still counts. */
export function checkTargetIsVoter({ node, state, before, sent, view, report }: RaftEvent): void {
  const target = sent.timeoutNowTo;
  const wasVoter = ((before.voters | before.outgoing) & (1 << target)) !== 0;
  const isEligible = state.role !== 'leader' || isVoter(state.configuration, target) || wasVoter;
  if (target !== node && isEligible) return;
  report.violation(
    TRANSFER_TARGET_VOTES,
    `${view.nameOf(node)} transfers leadership to another voter`,
    `it sent TimeoutNow to ${view.nameOf(target)}`,
    [node, target],
  );
}

/** Checks that an up-to-date voter starts an election when it receives TimeoutNow (dissertation 3.10, step 3). */
export function checkTargetStartsElection({ node, state, before, view, report }: RaftEvent, message: TimeoutNow): void {
  const { term, lastLogIndex: required } = message;
  const wasVoter = ((before.voters | before.outgoing) & (1 << node)) !== 0;
  const isReady = before.role === 'follower' && before.term === term && watchedLastIndex(before) >= required;
  if (!wasVoter || !isReady || state.repairIndex !== 0 || state.currentTerm > term) return;
  report.violation(
    TRANSFER_TARGET_STANDS,
    `${view.nameOf(node)} starts an election as soon as it receives TimeoutNow from ` +
      `${view.nameOf(view.handledFrom)}, leader of term ${term}`,
    `it is a ${state.role} in term ${state.currentTerm}`,
    [node, view.handledFrom],
  );
}

/** Checks that a leader acts on a valid request to transfer leadership. */
export function checkTransferStarts(
  { node, state, before, view, report }: RaftEvent,
  { target }: TransferLeadership,
): void {
  if (before.role !== 'leader' || state.role !== 'leader' || state.transferTarget !== NOBODY) return;
  if (target === node || !isVoter(state.configuration, target)) return;
  report.violation(
    TRANSFER_CARRIED_OUT,
    `${view.nameOf(node)}, leader of term ${state.currentTerm}, starts the transfer to ${view.nameOf(target)}`,
    'it ignored the request',
    [node, target],
  );
}

/** Checks that a leader doesn't append client requests during a transfer (dissertation 3.10, step 1). */
export function checkNoRequestsDuringTransfer({ node, state, before, view, report }: RaftEvent): void {
  const wasLeader = before.role === 'leader' && before.term === state.currentTerm;
  const hasGrown = lastLogIndex(state) > watchedLastIndex(before);
  if (!wasLeader || !hasGrown || state.log.at(-1)!.client < 0) return;
  report.violation(
    TRANSFER_CARRIED_OUT,
    `${view.nameOf(node)} appends no requests during its transfer to ${view.nameOf(state.transferTarget)}`,
    `it appended a request in term ${state.currentTerm}`,
    [node],
  );
}

/** Checks that a leader never starts an election, even if a delayed TimeoutNow reaches it. */
export function checkLeaderStartsNoElection({ node, state, before, view, report }: RaftEvent): void {
  if (before.role !== 'leader' || state.role === 'leader' || state.role === 'follower') return;
  report.violation(
    STANDS_WHEN_ASKED,
    `${view.nameOf(node)}, leader of term ${before.term}, does not start an election`,
    `it became a ${state.role} in term ${state.currentTerm}`,
    [node],
  );
}
