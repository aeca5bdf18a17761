/**
 * The leader's side of membership changes (dissertation, chapter 4). A configuration is a log entry that takes effect
 * as soon as it is appended.
 */
import type { NodeId } from '@barksim/authoring';
import type { RaftCore } from '../core.ts';
import { CONFIGURATION, NOBODY, type ChangeRequest, type LogEntry } from '../messages.ts';
import { nextStep } from '../operator/next-step.ts';
import { appendOwn, broadcastEntries } from '../replication.ts';
import { becomeFollower } from '../roles.ts';
import { timestampForEntry } from '../sessions.ts';
import type { RaftState } from '../state.ts';
import type { RaftHost } from '../storage.ts';
import type { ChangeStep } from './change.ts';
import type { Configuration } from './configuration.ts';
import { onConfigurationAppended } from './in-force.ts';

export function onChangeRequest(
  core: RaftCore,
  state: RaftState,
  request: ChangeRequest,
  operator: NodeId,
  host: RaftHost,
): void {
  if (state.role !== 'leader') {
    reply(state, operator, request.sequence, 'not-leader', '', host);
    return;
  }
  const reason = reasonToRefuse(core, state, request);
  if (reason !== '') {
    reply(state, operator, request.sequence, 'refused', reason, host);
    return;
  }
  const { configuration, refusal } = core.rules.nextConfiguration(state.configuration, request);
  if (configuration === null) reply(state, operator, request.sequence, 'refused', refusal, host);
  else appendConfiguration(core, state, configuration, operator, request.sequence, host);
}

/**
 * Takes the next step toward the membership that `aims` describes, if possible. All voter changes go into one joint
 * configuration. Returns true once that membership is committed.
 */
export function approachAims(core: RaftCore, state: RaftState, aims: readonly ChangeStep[], host: RaftHost): boolean {
  const next = nextStep(state.configuration, aims, true);
  if (typeof next === 'string') return next === 'done' && !core.rules.isChangeInProgress(state);
  const basis = state.configurationIndex;
  const request: ChangeRequest = { type: 'change-request', sequence: 0, basis, autoLeave: true, ...next };
  if (reasonToRefuse(core, state, request) !== '') return false;
  const { configuration } = core.rules.nextConfiguration(state.configuration, request);
  if (configuration !== null) appendConfiguration(core, state, configuration, NOBODY, 0, host);
  return false;
}

/** Returns the reason why the change can't start, or an empty string if it can. */
function reasonToRefuse(core: RaftCore, state: RaftState, request: ChangeRequest): string {
  const rules = core.rules;
  if (!rules.isBasisCurrent(state, request)) return 'another configuration stands';
  if (!rules.acceptsProposals(state)) return 'leadership is being handed over';
  if (rules.isChangeInProgress(state)) return 'a change is under way';
  if (!rules.hasCommittedInTerm(state)) return 'the leader has committed nothing in its term yet';
  if (request.steps.some(({ kind, node }) => kind === 'add-voter' && !rules.isCaughtUp(state, node)))
    return 'a new voter has not caught up';
  return '';
}

/** Appends a configuration entry and replicates it to the members of the new configuration. */
function appendConfiguration(
  core: RaftCore,
  state: RaftState,
  configuration: Configuration,
  operator: NodeId,
  sequence: number,
  host: RaftHost,
): void {
  const entry: LogEntry = {
    term: state.currentTerm,
    client: CONFIGURATION,
    session: operator,
    sequence,
    command: configuration,
    stampMicros: timestampForEntry(state, host),
  };
  appendOwn(core, state, entry, host);
  onConfigurationAppended(core, state, entry);
  broadcastEntries(core, state, host);
  stepDownIfRemoved(core, state, host);
}

/**
 * Takes the next step once a configuration is committed: leaves a joint configuration, or steps down if the leader is
 * not a voter.
 */
export function finishChange(core: RaftCore, state: RaftState, host: RaftHost): void {
  if (state.role !== 'leader') return;
  // Like any other change, leaving a joint configuration requires a committed entry from the current term.
  const next = core.rules.hasCommittedInTerm(state) ? core.rules.configurationAfterJoint(state) : null;
  if (next !== null) {
    host.probe.sometimes('raft/joint-left');
    appendConfiguration(core, state, next, NOBODY, 0, host);
  } else {
    stepDownIfRemoved(core, state, host);
  }
}

function stepDownIfRemoved(core: RaftCore, state: RaftState, host: RaftHost): void {
  if (!core.rules.leaderStepsDown(state)) return;
  host.probe.sometimes('raft/removed-leader-steps-down');
  state.leader = NOBODY;
  becomeFollower(state, host);
}

function reply(
  state: RaftState,
  operator: NodeId,
  sequence: number,
  outcome: 'refused' | 'not-leader',
  reason: string,
  host: RaftHost,
): void {
  const current = { index: state.configurationIndex, configuration: state.configuration };
  const isCommitted = state.configurationIndex <= state.commitIndex;
  host.send(operator, { type: 'change-reply', sequence, outcome, reason, leader: state.leader, current, isCommitted });
}
