/**
 * Checks how candidates and leaders react to replies:
 *
 * - A candidate becomes leader once it has votes from a quorum (§5.2).
 * - A pre-candidate counts only pre-votes from its current attempt (dissertation 9.6).
 * - With CheckQuorum, a leader steps down if it has not heard from a quorum for an election timeout (6.2).
 *
 * The checks count delivered messages themselves. A node is tracked only while a reply can change the outcome: always
 * for candidates and pre-candidates, and for a leader until it has heard from a quorum.
 */
import { isVoter, type HeartbeatDue, type RaftMessage } from '@barksim/barkfs-nodes/raft';
import { countIn, isQuorum, voterSetsOf } from '../observed/node-sets.ts';
import { messageOf, type RaftEvent } from '../observed/raft-event.ts';
import { TRACK_QUORUM, type WatchedNode } from '../observed/watched-node.ts';
import { LEADS_WHEN_ELECTED, LEADS_WITH_QUORUM, PRE_ELECTED } from '../property-names.ts';
import { preVotesOf } from './campaign-checks.ts';

/** The nodes that have replied since the last quorum check or the start of the election, as bit sets. */
export interface QuorumContact {
  /** Nodes whose reply may count toward a quorum. */
  heard: number;
  /** Nodes whose reply the leader must count, because they have been members ever since sending it. */
  counted: number;
  /** Log index of the configuration in which the nodes in `counted` formed a quorum, or -1. */
  quorumOf: number;
}

/** Counts the replies that a candidate or leader receives, and checks that it reacts correctly to them. */
export function checkQuorumContact(event: RaftEvent): void {
  const { node, state, before } = event;
  const { role, currentTerm, quorumCheckAtMicros } = state;
  if (role !== 'leader') {
    before.quorumCheckAtMicros = quorumCheckAtMicros;
    if (role === 'candidate' && before.role === role && before.term === currentTerm) onVote(event);
    else if (role === 'pre-candidate') onPreVote(event);
    return;
  }
  const wasLeader = before.role === 'leader' && before.term === currentTerm;
  if (wasLeader && quorumCheckAtMicros === before.quorumCheckAtMicros) {
    onLeaderEvent(event);
    return;
  }
  if (wasLeader && state.options.checkQuorum) onQuorumCheck(event);
  before.quorumCheckAtMicros = quorumCheckAtMicros;
  setTracked(before, state.options.checkQuorum);
  resetContact(event, 1 << node);
}

/** Starts or stops counting the replies that a node receives, depending on its new role. */
export function trackQuorumContact(event: RaftEvent): void {
  const { state, before } = event;
  if (state.role === 'pre-candidate') {
    setTracked(before, true);
  } else if (state.role === 'candidate') {
    setTracked(before, true);
    // Start with no votes: the candidate's own vote is delivered as a message too.
    resetContact(event, 0);
  } else if (state.role !== 'leader') {
    setTracked(before, false);
    if (before.role === 'leader' && state.role === 'follower' && before.term === state.currentTerm)
      onSteppedDown(event);
  }
}

function resetContact({ node, memory }: RaftEvent, heard: number): void {
  const contact = memory.contacts[node]!;
  contact.heard = heard;
  contact.counted = heard;
  contact.quorumOf = -1;
}

/** Checks that a candidate becomes leader once a quorum has voted for it in its current term (§5.2). */
function onVote({ node, state, memory, view, report }: RaftEvent): void {
  const message = messageOf(view);
  if (message === undefined || message.type !== 'vote' || !message.granted || message.term !== state.currentTerm)
    return;
  const contact = memory.contacts[node]!;
  contact.heard |= 1 << view.handledFrom;
  const voters = voterSetsOf(state.configuration);
  if (!isQuorum(contact.heard, voters)) return;
  report.violation(
    LEADS_WHEN_ELECTED,
    `${view.nameOf(node)} becomes leader of term ${state.currentTerm} once it has votes from a quorum`,
    `it has votes from ${countIn(contact.heard, voters)} and is still a ${state.role}`,
    [node],
  );
}

/** Checks that a pre-candidate doesn't count real votes, or pre-votes from an earlier attempt (dissertation 9.6). */
function onPreVote(event: RaftEvent): void {
  const { node, state, view, report } = event;
  const message = messageOf(view);
  if (message === undefined || (message.type !== 'vote' && message.type !== 'pre-vote')) return;
  const voter = view.handledFrom;
  const hasGranted = (preVotesOf(event, node) & (1 << voter)) !== 0;
  if (voter === node || state.votes[voter] !== true || hasGranted) return;
  report.violation(
    PRE_ELECTED,
    `${view.nameOf(node)} counts only pre-votes granted in its current attempt`,
    `it counted a ${message.type} from ${view.nameOf(voter)}, which granted no pre-vote in this attempt`,
    [node, voter],
  );
}

function onLeaderEvent(event: RaftEvent): void {
  const { node, state, before, memory, view } = event;
  const message = messageOf(view) as RaftMessage | HeartbeatDue | undefined;
  if (message === undefined) return;
  let isCounted = true;
  switch (message.type) {
    case 'heartbeat':
      checkDeadline(event);
      return;
    case 'append-reply':
    case 'entries-lost':
    case 'snapshot-chunk-reply':
    case 'snapshot-reply':
      isCounted = message.memberSession === state.memberSession[view.handledFrom];
      break;
    case 'read-round-reply':
      break;
    default:
      return;
  }
  if (message.term !== state.currentTerm) return;
  const contact = memory.contacts[node]!;
  const bit = 1 << view.handledFrom;
  contact.heard |= bit;
  if (!isCounted || (contact.counted & bit) !== 0) return;
  contact.counted |= bit;
  if (!isQuorum(contact.counted, voterSetsOf(state.configuration))) return;
  contact.quorumOf = state.configurationIndex;
  setTracked(before, false);
}

/** Reports a leader that skipped its quorum check at the first heartbeat after the deadline (dissertation 6.2). */
function checkDeadline({ node, state, view, report }: RaftEvent): void {
  const late = view.monotonicClockOf(node) - state.quorumCheckAtMicros;
  if (!state.options.checkQuorum || late < 0) return;
  report.violation(
    LEADS_WITH_QUORUM,
    `${view.nameOf(node)}, leader of term ${state.currentTerm}, checks once per election timeout that it ` +
      'has heard from a quorum',
    `the check is ${late} us overdue`,
    [node],
  );
}

/**
 * Verifies that a leader that passed CheckQuorum really heard from a quorum since the last check (dissertation 6.2).
 * After a membership change, a quorum of the previous configuration also counts.
 */
function onQuorumCheck({ node, state, memory, view, report }: RaftEvent): void {
  const { heard, quorumOf } = memory.contacts[node]!;
  const voters = voterSetsOf(state.configuration);
  if (quorumOf >= 0 || isQuorum(heard, voters)) return;
  report.violation(
    LEADS_WITH_QUORUM,
    `${view.nameOf(node)} stays leader of term ${state.currentTerm} only if it has heard from a quorum ` +
      'since its last check',
    `it has heard from ${countIn(heard, voters)}, itself included`,
    [node],
  );
}

/** Checks that a leader that stepped down mid-term was removed or failed CheckQuorum (dissertation 4.2.2, 6.2). */
function onSteppedDown({ node, state, before, memory, view, report }: RaftEvent): void {
  const { options, configuration, configurationIndex } = state;
  if (!isVoter(configuration, node) && configurationIndex <= state.commitIndex) return;
  const { counted, quorumOf } = memory.contacts[node]!;
  const voters = voterSetsOf(configuration);
  const hasHeard = quorumOf === configurationIndex || (quorumOf < 0 && isQuorum(counted, voters));
  const isCheckDue = view.monotonicClockOf(node) >= before.quorumCheckAtMicros;
  if (options.checkQuorum && isCheckDue && !hasHeard) return;
  report.violation(
    LEADS_WITH_QUORUM,
    `${view.nameOf(node)} stays leader of term ${state.currentTerm} until it sees a later term, is ` +
      'removed, or fails a quorum check',
    `it became ${state.role} ${hasHeard ? 'although it had heard from a quorum' : 'when no quorum check was due'}`,
    [node],
  );
}

function setTracked(watched: WatchedNode, isTracked: boolean): void {
  watched.trackedFor = isTracked ? watched.trackedFor | TRACK_QUORUM : watched.trackedFor & ~TRACK_QUORUM;
}
