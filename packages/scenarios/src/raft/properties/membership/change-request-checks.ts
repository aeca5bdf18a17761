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

/** Checks that a node either appended the requested change or told the operator why it didn't. */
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
      `${view.nameOf(node)} accepts a change only if it is based on the current configuration (entry ` +
        `${before.configurationIndex})`,
      `it accepted a change based on entry ${basis}`,
      [node, operator],
    );
  } else if (!isMade && !sent.hasRepliedToOperator) {
    report.violation(
      CHANGES_TOLD,
      `${view.nameOf(node)} makes the membership change that ${view.nameOf(operator)} requests, or says why it can't`,
      'it did neither',
      [node, operator],
    );
  }
}

/** Checks that a leader confirms an applied change to the operator that requested it, if there is one. */
export function checkChangeConfirmed({ node, sent, view, report }: RaftEvent, index: number, entry: LogEntry): void {
  if (entry.session === NOBODY || sent.hasConfirmedChange) return;
  report.violation(
    CHANGES_TOLD,
    `leader ${view.nameOf(node)} tells ${view.nameOf(entry.session)} that the change in entry ${index} is committed`,
    'it did not reply',
    [node, entry.session],
  );
}

/** Checks that a leader had a valid reason to refuse a membership change. */
export function checkRefusal({ node, state, view, report }: RaftEvent): void {
  const request = messageOf(view);
  if (request?.type !== 'change-request' || state.role !== 'leader') return;
  if (mustWait(state, request) || !isValidChange(state, request) || !haveCaughtUp(state, request)) return;
  report.violation(
    CHANGES_REFUSED_FOR_CAUSE,
    `${view.nameOf(node)} accepts a valid membership change once it has committed an entry from its own term`,
    'it refused the change',
    [node],
  );
}

function mustWait(state: RaftState, { basis }: ChangeRequest): boolean {
  const { configurationIndex, commitIndex, currentTerm, transferTarget } = state;
  if (basis !== configurationIndex || configurationIndex > commitIndex || transferTarget !== NOBODY) return true;
  return termAt(state, commitIndex) !== currentTerm;
}

/** Whether the change leaves at least one voter, and uses a joint configuration if more than one voter changes. */
function isValidChange({ configuration }: RaftState, request: ChangeRequest): boolean {
  if (isJoint(configuration)) return request.steps.length === 0;
  const { voters } = requestedConfiguration(configuration, request);
  return voters.length > 0 && (request.joint || votersThatDiffer(configuration.voters, voters) <= 1);
}

/** Whether each new voter is a learner that is at most `maxInflightEntries` behind the leader. */
function haveCaughtUp(state: RaftState, { steps }: ChangeRequest): boolean {
  const { configuration, matchIndex, options } = state;
  return steps.every(({ kind, node }) => {
    if (kind !== 'add-voter' || isVoter(configuration, node)) return true;
    const match = matchIndex[node] ?? 0;
    const isUpToDate = match > 0 && match + options.maxInflightEntries >= lastLogIndex(state);
    return configuration.learners.includes(node) && isUpToDate;
  });
}
