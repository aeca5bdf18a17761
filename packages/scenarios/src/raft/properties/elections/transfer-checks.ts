/** Checks leadership transfers (dissertation 3.10). */
import { isVoter, lastLogIndex, NOBODY, type TimeoutNow, type TransferLeadership } from '@barksim/barkfs-nodes/raft';
import type { NodeId } from '@barksim/authoring';
import type { Reporter, WorldView } from '@barksim/authoring/protocols';
import { durableTerm, hasLostDisk, isInRepair, lastDurableIndex } from '../observed/disk-state.ts';
import {
  STANDS_WHEN_ASKED,
  TRANSFER_CARRIED_OUT,
  TRANSFER_TARGET_CAUGHT_UP,
  TRANSFER_TARGET_STANDS,
  TRANSFER_TARGET_VOTES,
} from '../property-names.ts';
import type { RaftEvent } from '../observed/raft-event.ts';
import { watchedLastIndex } from '../observed/watched-node.ts';

/** Runs when a leader sends TimeoutNow. Within the term, the log of the target only grows. */
export function checkTargetIsUpToDate(
  leader: NodeId,
  target: NodeId,
  { term, lastLogIndex: required }: TimeoutNow,
  view: WorldView,
  report: Reporter,
): void {
  if (durableTerm(view, target) > term) return;
  const last = lastDurableIndex(view, target);
  if (last >= required || hasLostDisk(view, target) || isInRepair(view, target)) return;
  report.violation(
    TRANSFER_TARGET_CAUGHT_UP,
    `the durable log of ${view.nameOf(target)} reaches entry ${required} before ${view.nameOf(leader)} sends it TimeoutNow`,
    `it ends at ${last}`,
    [leader, target],
  );
}

/** Runs after the event in which a leader has sent TimeoutNow. The same event may have removed the target. */
export function checkTargetIsVoter({ node, state, before, sent, view, report }: RaftEvent): void {
  const target = sent.timeoutNowTo;
  const wasVoter = ((before.voters | before.outgoing) & (1 << target)) !== 0;
  if (target !== node && (state.role !== 'leader' || isVoter(state.configuration, target) || wasVoter)) return;
  report.violation(
    TRANSFER_TARGET_VOTES,
    `${view.nameOf(node)} transfers leadership to another voter`,
    `it sends TimeoutNow to ${view.nameOf(target)}`,
    [node, target],
  );
}

/** 3.10, step 3: runs after a node has handled TimeoutNow. */
export function checkTargetStartsElection({ node, state, before, view, report }: RaftEvent, message: TimeoutNow): void {
  const { term, lastLogIndex: required } = message;
  const wasVoter = ((before.voters | before.outgoing) & (1 << node)) !== 0;
  const isReady = before.role === 'follower' && before.term === term && watchedLastIndex(before) >= required;
  if (!wasVoter || !isReady || state.repairIndex !== 0 || state.currentTerm > term) return;
  report.violation(
    TRANSFER_TARGET_STANDS,
    `${view.nameOf(node)} starts an election as soon as ${view.nameOf(view.handledFrom)}, leader of term ${term}, sends TimeoutNow`,
    `it is ${state.role} of term ${state.currentTerm}`,
    [node, view.handledFrom],
  );
}

/** Runs after a node has handled an operator's request for a transfer. */
export function checkTransferStarts(
  { node, state, before, view, report }: RaftEvent,
  { target }: TransferLeadership,
): void {
  if (before.role !== 'leader' || state.role !== 'leader' || state.transferTarget !== NOBODY) return;
  if (target === node || !isVoter(state.configuration, target)) return;
  report.violation(
    TRANSFER_CARRIED_OUT,
    `${view.nameOf(node)}, leader of term ${state.currentTerm}, starts the requested transfer to ${view.nameOf(target)}`,
    'it does not',
    [node, target],
  );
}

/** 3.10, step 1: a leader appends no client requests during a transfer. */
export function checkNoRequestsDuringTransfer({ node, state, before, view, report }: RaftEvent): void {
  const wasLeader = before.role === 'leader' && before.term === state.currentTerm;
  const hasGrown = lastLogIndex(state) > watchedLastIndex(before);
  if (!wasLeader || !hasGrown || state.log.at(-1)!.client < 0) return;
  report.violation(
    TRANSFER_CARRIED_OUT,
    `${view.nameOf(node)} appends no requests during its transfer to ${view.nameOf(state.transferTarget)}`,
    `it has appended one in term ${state.currentTerm}`,
    [node],
  );
}

/** A late TimeoutNow may reach a node that is leader by then. */
export function checkLeaderStartsNoElection({ node, state, before, view, report }: RaftEvent): void {
  if (before.role !== 'leader' || state.role === 'leader' || state.role === 'follower') return;
  report.violation(
    STANDS_WHEN_ASKED,
    `${view.nameOf(node)}, leader of term ${before.term}, starts no election`,
    `it is ${state.role} of term ${state.currentTerm}`,
    [node],
  );
}
