/** Describes who starts an election and why, who grants or refuses a vote, and who becomes leader. */
import { formatMicros } from '@barksim/sim-core';
import { describeEnd } from '../checks/election-checks.ts';
import type { Step } from './step.ts';
import { describeLog, describeNode, nameRole } from './words.ts';

export function describeElection(step: Step): void {
  remember(step);
  describeRole(step);
  describeVote(step);
  if (step.sentences.length === 0) describeTerm(step);
}

function enters({ before, after }: Step, role: string): boolean {
  return after.role === role && (after.term !== before.term || before.role !== role);
}

/** Notes the votes that a candidate receives, and when a node last heard from a leader. */
function remember(step: Step): void {
  const { after, received, from } = step;
  const { node, header, memory } = step.event;
  if (enters(step, 'candidate')) memory.set(`votes for ${node} in term ${after.term}`, [node]);
  if (received?.type === 'vote') {
    memory.set('sees votes', true);
    if (received.granted) memory.get(`votes for ${node} in term ${received.term}`)?.push(from);
  }
  if (after.role === 'leader') memory.delete(`contact of ${node}`);
  else if (received?.type === 'append-entries' && received.term >= after.term) memory.set(`contact of ${node}`, header);
}

function describeRole(step: Step): void {
  const { kit, before, after } = step;
  const { term, role } = after;
  if (enters(step, 'leader')) {
    const votes = countVotes(step, term);
    const leader = votes ? `leader of term ${term} with ${votes}${describeOddVote(step)}` : describeNode(kit, after);
    step.say(3, `becomes ${leader}`);
  } else if (enters(step, 'candidate')) {
    // Give the election the same importance as its votes, which matter more when the kit can compare the logs.
    step.say(kit.message ? 3 : 2, `starts an election in term ${term}${explainElection(step)}`);
  } else if (enters(step, 'pre-candidate')) {
    step.say(2, `asks for pre-votes for term ${term + 1}${explainElection(step)}`);
  } else if (before.role === 'leader' && role !== 'leader') {
    const isExpected = term > before.term && step.received?.term === term;
    step.say(
      isExpected ? 2 : 3,
      `steps down and becomes ${nameRole(kit, after)} of term ${term}${step.describeCause()}`,
    );
  }
}

/** Describes a candidate's vote count. Returns undefined unless the narrator saw the whole election. */
function countVotes(step: Step, term: number): string | undefined {
  const { node, memory } = step.event;
  const voters = memory.get(`votes for ${node} in term ${term}`);
  return voters && memory.has('sees votes') ? step.countAmongVoters(voters, 'votes') : undefined;
}

/** Says what is wrong with the last vote that a new leader has received, if anything. */
function describeOddVote({ received, from, after }: Step): string {
  if (received?.type !== 'vote') return '';
  if (!received.granted) return `; ${from} refused to vote for it`;
  return received.term === after.term ? '' : `; ${from}'s vote is for term ${received.term}`;
}

function explainElection(step: Step): string {
  const { node, header, memory } = step.event;
  const { role, term } = step.before;
  const votes = role === 'candidate' ? countVotes(step, term) : undefined;
  if (votes !== undefined) return `, after getting ${votes} in term ${term}`;
  const contact = memory.get(`contact of ${node}`);
  if (role !== 'follower' || contact === undefined) return step.describeCause();
  return `, ${formatMicros(header.atMicros - contact.atMicros)} after the last AppendEntries from ${contact.from}`;
}

function describeVote(step: Step): void {
  const { before, after, received, from, event } = step;
  const { term } = after;
  const vote = step.nameOf(after.votedFor);
  const isSameVote = after.votedFor === before.votedFor;
  const isNew = vote !== undefined && (term !== before.term || !isSameVote);
  const isUnasked = received !== undefined && vote !== from && after.role === 'follower';
  if (isNew && isSameVote && isUnasked)
    return step.say(3, `moves to term ${term}, but keeps its vote for ${vote}${step.describeCause()}`);
  if (isNew && vote !== event.node) {
    const logs = compareLogs(step, vote);
    return step.say(logs === '' ? 2 : 3, `votes for ${vote} in term ${term}${logs}`);
  }
  if (received?.type !== 'request-vote' || after.votedFor === undefined) return;
  const refusal = `doesn't vote for ${from} in term ${received.term}`;
  if (received.term !== term) step.say(received.term > term ? 2 : 1, `${refusal}; it is in term ${term}`);
  else if (vote === undefined) step.say(2, `${refusal}${compareLogs(step, from)}`);
  else if (vote !== from || step.sent('vote').some(({ granted }) => !granted))
    step.say(2, `${refusal}; it already voted for ${vote === event.node ? 'itself' : vote}`);
}

/**
 * Describes the candidate's and the voter's logs (§5.4.1). The vote request is looked up in `event.memory`, because a
 * process may have received it many events before it votes.
 */
function compareLogs({ kit, event, before, after }: Step, candidate: string): string {
  const request = event.memory.get(`request of ${candidate} in term ${after.term}`);
  if (request === undefined) return '';
  const isEmpty = request.lastLogIndex <= 0 && request.lastLogTerm <= 0;
  const claimed = isEmpty ? 'an empty log' : `a log up to ${describeEnd(request)}`;
  const own = before.log && describeLog(kit, before);
  if (own === claimed) return `; both have ${own}`;
  return `, whose request claims ${claimed}${own ? `; ${event.node} has ${own}` : ''}`;
}

function describeTerm(step: Step): void {
  const { before, received, from } = step;
  const { term, role } = step.after;
  if (term !== before.term || role !== before.role)
    step.say(1, `becomes ${nameRole(step.kit, step.after)} of term ${term}${step.describeCause()}`);
  else if (received !== undefined && received.term > term)
    step.say(2, `stays in term ${term}, although ${from} is in term ${received.term}`);
}
