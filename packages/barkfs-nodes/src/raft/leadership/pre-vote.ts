/**
 * PreVote (dissertation 9.6): before starting an election, a node asks whether it could win. Otherwise, a node
 * rejoining after a partition would disrupt the leader with its higher term.
 */
import type { NodeId } from '@barksim/authoring';
import type { RaftCore } from '../core.ts';
import { tally } from '../election.ts';
import { lastLogIndex, lastLogTerm } from '../log.ts';
import { isVoter } from '../membership/configuration.ts';
import type { PreVote, PreVoteRequest } from '../messages.ts';
import { becomePreCandidate, moveToTerm } from '../roles.ts';
import type { RaftState } from '../state.ts';
import type { RaftHost } from '../storage.ts';

const LEADER_REFUSES = 'raft/S22-leader-refuses-pre-votes';

export function askForPreVotes(core: RaftCore, state: RaftState, host: RaftHost): void {
  becomePreCandidate(core, state, host);
  host.probe.sometimes('raft/pre-candidate');
  const request: PreVoteRequest = {
    type: 'pre-vote-request',
    term: state.currentTerm,
    round: state.preVoteRound,
    lastLogIndex: lastLogIndex(state),
    lastLogTerm: lastLogTerm(state),
  };
  for (const peer of state.peers) {
    if (isVoter(state.configuration, peer)) host.sendWhenDurable(peer, request);
  }
  // Unlike a real vote, the node's own pre-vote doesn't have to be durable, so it counts immediately.
  tally(core, state, state.self, host);
}

export function onPreVoteRequest(
  core: RaftCore,
  state: RaftState,
  request: PreVoteRequest,
  candidate: NodeId,
  host: RaftHost,
): void {
  if (!core.rules.hasIntactLog(state)) return;
  const rules = core.rules;
  const granted =
    rules.couldVoteInNextTerm(state, request, candidate) &&
    rules.isLogUpToDate(state, request.lastLogIndex, request.lastLogTerm) &&
    !rules.hearsLeader(state, host.clock.monotonic());
  host.probe.always(
    !granted || state.role !== 'leader',
    LEADER_REFUSES,
    'a leader refuses pre-votes',
    'it granted one',
  );
  host.sendWhenDurable(candidate, { type: 'pre-vote', term: state.currentTerm, round: request.round, granted });
}

export function onPreVote(core: RaftCore, state: RaftState, preVote: PreVote, voter: NodeId, host: RaftHost): void {
  if (core.rules.adoptsTermOfPreVote(state, preVote)) {
    host.probe.sometimes('raft/pre-candidate-overtaken');
    moveToTerm(core, state, preVote.term, host);
  } else if (core.rules.countsPreVote(state, preVote)) {
    tally(core, state, voter, host);
  }
}
