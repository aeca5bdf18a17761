/** Checks how nodes handle an operator's request for a membership change (dissertation 4.1). */
import {
  CONFIGURATION,
  isJoint,
  isVoter,
  lastLogIndex,
  NOBODY,
  termAt,
  votersThatDiffer,
  type ChangeRequest,
  type LogEntry,
  type RaftState,
} from '@barksim/barkfs-nodes/raft';
import { CHANGES_FROM_BASIS, CHANGES_REFUSED_FOR_CAUSE, CHANGES_TOLD } from '../property-names.ts';
import type { RaftEvent } from '../observed/raft-event.ts';
import { messageOf } from '../observed/raft-event.ts';
import { requestedConfiguration } from './requested-configuration.ts';
import { watchedLastIndex } from '../observed/watched-node.ts';

/** Runs after a node has handled a request: it has appended the change, or has replied why not. */
export function checkChangeRequest(event: RaftEvent, { sequence, basis }: ChangeRequest): void {
  const { node, state, before, sent, view, report } = event;
  const operator = view.handledFrom;
  const appended: readonly (LogEntry | undefined)[] = state.log.slice(
    Math.max(0, watchedLastIndex(before) - state.baseIndex),
  );
  const isMade = appended.some(
    (entry) => entry?.client === CONFIGURATION && entry.session === operator && entry.sequence === sequence,
  );
  if (isMade && basis !== before.configurationIndex) {
    report.violation(
      CHANGES_FROM_BASIS,
      `${view.nameOf(node)} makes a change only if it applies to the current configuration, of entry ${before.configurationIndex}`,
      `it makes a change to the configuration of entry ${basis}`,
      [node, operator],
    );
  } else if (!isMade && !sent.hasRepliedToOperator) {
    report.violation(
      CHANGES_TOLD,
      `${view.nameOf(node)} makes the membership change that ${view.nameOf(operator)} requests, or replies why not`,
      'it does neither',
      [node, operator],
    );
  }
}

/** Runs for each configuration that a leader applies. Leaving a joint configuration has no requester. */
export function checkChangeConfirmed({ node, sent, view, report }: RaftEvent, index: number, entry: LogEntry): void {
  if (entry.session === NOBODY || sent.hasConfirmedChange) return;
  report.violation(
    CHANGES_TOLD,
    `leader ${view.nameOf(node)} reports to ${view.nameOf(entry.session)} that the change of entry ${index} is committed`,
    'it does not reply',
    [node, entry.session],
  );
}

/** Runs after a node has refused a request, or has redirected the operator. */
export function checkRefusal({ node, state, view, report }: RaftEvent): void {
  const request = messageOf(view);
  if (request?.type !== 'change-request' || state.role !== 'leader') return;
  if (mustWait(state, request) || !isValidChange(state, request) || !haveCaughtUp(state, request)) return;
  report.violation(
    CHANGES_REFUSED_FOR_CAUSE,
    `${view.nameOf(node)} makes a valid change to its committed configuration once it has committed an entry of its term`,
    'it refuses the change',
    [node],
  );
}

function mustWait(state: RaftState, { basis }: ChangeRequest): boolean {
  const { configurationIndex, commitIndex, currentTerm, transferTarget } = state;
  if (basis !== configurationIndex || configurationIndex > commitIndex || transferTarget !== NOBODY) return true;
  return termAt(state, commitIndex) !== currentTerm;
}

/** A change needs a joint configuration if it replaces more than one voter. At least one voter has to remain. */
function isValidChange({ configuration }: RaftState, request: ChangeRequest): boolean {
  if (isJoint(configuration)) return request.steps.length === 0;
  const { voters } = requestedConfiguration(configuration, request);
  return voters.length > 0 && (request.joint || votersThatDiffer(configuration.voters, voters) <= 1);
}

/** Whether each new voter is a learner that lacks at most one replication window. */
function haveCaughtUp(state: RaftState, { steps }: ChangeRequest): boolean {
  const { configuration, matchIndex, options } = state;
  return steps.every(({ kind, node }) => {
    if (kind !== 'add-voter' || isVoter(configuration, node)) return true;
    const match = matchIndex[node] ?? 0;
    const isUpToDate = match > 0 && match + options.maxInflightEntries >= lastLogIndex(state);
    return configuration.learners.includes(node) && isUpToDate;
  });
}
