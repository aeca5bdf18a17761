/** Describes who asks for votes and why, who grants them or refuses, and who becomes leader. */
import {
  isVoter,
  lastLogIndex,
  lastLogTerm,
  NOBODY,
  type PreVote,
  type PreVoteRequest,
  type RaftMessage,
  type RaftState,
  type RequestVote,
  type Vote,
} from '@barksim/barkfs-nodes/raft';
import { formatMicros, type Micros } from '@barksim/authoring';
import { endOfLog, logOf, share, type Fact, type RaftEvent } from './words.ts';

/** The last message that a node got from a leader since it has led itself, by the name of the node. */
type Contacts = Map<string, { readonly leader: string; readonly atMicros: Micros }>;

export function describeElection(event: RaftEvent): Fact | undefined {
  const fact = describeRole(event) ?? describeVote(event) ?? describeTerm(event);
  noteContact(event);
  return fact;
}

function noteContact({ node, header, after, memory }: RaftEvent): void {
  const { type, data, from, atMicros } = header;
  if (after.role === 'leader') (memory as Contacts).delete(node);
  if (type !== 'append-entries' && type !== 'install-snapshot') return;
  if ((data as { readonly term: number }).term >= after.currentTerm)
    (memory as Contacts).set(node, { leader: from as string, atMicros });
}

function describeRole(event: RaftEvent): Fact | undefined {
  const { header, before, after, nodeNames } = event;
  const { role, currentTerm: term, configuration, votes } = after;
  if (role === 'leader' && before.role !== 'leader') {
    const text = `becomes leader of term ${term} with ${share(configuration, votes, nodeNames, 'votes')}`;
    return { text: `${text}${describeOddVote(event)}`, importance: 3 };
  }
  if (role === 'candidate' && term > before.currentTerm) {
    const why = header.type === 'timeout-now' ? `is asked to lead by ${header.from}` : reasonToStand(event);
    return { text: `${why} and starts an election for term ${term}; its log ${logOf(after)}`, importance: 3 };
  }
  if (role === 'pre-candidate' && after.preVoteRound !== before.preVoteRound) {
    const text = `${reasonToStand(event)} and asks for pre-votes for term ${term + 1}; its log ${logOf(after)}`;
    return { text, importance: 2 };
  }
  if (role === 'leader' || before.role !== 'leader') return undefined;
  return { text: `steps down in term ${term}${reasonToStepDown(event)}`, importance: 2 };
}

/** Names what is wrong with the last vote that a new leader has counted. */
function describeOddVote({ header, after }: RaftEvent): string {
  if (header.type !== 'vote') return '';
  const { granted, requestTerm } = header.data as Vote;
  if (!granted) return `; ${header.from} has refused its vote`;
  return requestTerm === after.currentTerm ? '' : `; that of ${header.from} is for term ${requestTerm}`;
}

function reasonToStand({ node, header, memory, before, nodeNames }: RaftEvent): string {
  const { role, currentTerm, configuration, votes } = before;
  if (role === 'candidate') return `gets ${share(configuration, votes, nodeNames, 'votes')} in term ${currentTerm},`;
  if (role === 'pre-candidate') {
    const granted = votes.map((isGranted, peer) => isGranted || nodeNames[peer] === header.from);
    return `gets ${share(configuration, granted, nodeNames, 'pre-votes')}`;
  }
  const contact = (memory as Contacts).get(node);
  if (contact === undefined) return 'hears no leader';
  return `has not heard from leader ${contact.leader} for ${formatMicros(header.atMicros - contact.atMicros)}`;
}

function reasonToStepDown({ header, before, after, nodeNames }: RaftEvent): string {
  if (after.currentTerm > before.currentTerm) return `, because ${header.from} is in that term`;
  const { configuration, configurationIndex, commitIndex, self } = after;
  if (!isVoter(configuration, self))
    return configurationIndex > commitIndex
      ? `, because entry ${configurationIndex}, which is not committed, removes it as a voter`
      : ', because it is not a voter any more';
  if (header.kind !== 'timer') return '';
  return `, because it hears from ${share(configuration, before.contacts, nodeNames, 'voters')}`;
}

function describeVote(event: RaftEvent): Fact | undefined {
  const { header, before, after, nodeNames } = event;
  const { votedFor, currentTerm: term } = after;
  const keepsVote = term > before.currentTerm && votedFor !== NOBODY && votedFor === before.votedFor;
  if (keepsVote && nodeNames[votedFor] !== header.from)
    return { text: `moves to term ${term}, but keeps its vote for ${voteOf(after, nodeNames)}`, importance: 3 };
  if (header.type === 'pre-vote-request') return describePreVote(header.data as PreVoteRequest, event);
  if (header.type !== 'request-vote') return undefined;
  const request = header.data as RequestVote;
  const candidate = header.from as string;
  if (nodeNames[votedFor] === candidate && (votedFor !== before.votedFor || term !== before.currentTerm)) {
    const text = `votes for ${candidate} in term ${term}; ${compareLogs(request, event)}${describeLeader(event)}`;
    return { text, importance: 3 };
  }
  if (request.term > term)
    return {
      text: `ignores the vote request of ${candidate} for term ${request.term}${describeLeader(event)}`,
      importance: 2,
    };
  if (request.term < term)
    return { text: `refuses ${candidate} its vote for term ${request.term}; it is in term ${term}`, importance: 1 };
  if ((replyTo(event) as Vote | undefined)?.granted === true) return undefined;
  const why = votedFor === NOBODY ? compareLogs(request, event) : `it has voted for ${voteOf(after, nodeNames)}`;
  return { text: `refuses ${candidate} its vote in term ${term}; ${why}`, importance: 2 };
}

function describePreVote(request: PreVoteRequest, event: RaftEvent): Fact | undefined {
  const { header, after } = event;
  const reply = replyTo(event) as PreVote | undefined;
  if (reply === undefined) return undefined;
  const what = `${header.from} a pre-vote for term ${request.term + 1}`;
  const logs = compareLogs(request, event);
  if (reply.granted) return { text: `grants ${what}; ${logs}${describeLeader(event)}`, importance: 1 };
  const isBehind =
    request.lastLogTerm < lastLogTerm(after) ||
    (request.lastLogTerm === lastLogTerm(after) && request.lastLogIndex < lastLogIndex(after));
  const leader = describeLeader(event);
  return { text: `refuses ${what}${isBehind || leader === '' ? `; ${logs}` : leader}`, importance: 2 };
}

/** Returns the reply to the candidate, if the node sends it at once. */
function replyTo({ header, lines }: RaftEvent): RaftMessage | undefined {
  return lines.find(
    ({ kind, to, type }) => kind === 'send' && to === header.from && (type === 'vote' || type === 'pre-vote'),
  )?.data as RaftMessage | undefined;
}

/** Names both logs, because a voter compares them (§5.4.1). */
function compareLogs(
  { lastLogIndex: index, lastLogTerm: term }: RequestVote | PreVoteRequest,
  event: RaftEvent,
): string {
  const [its, own] = [endOfLog(index, term), logOf(event.after)];
  return its === own ? `the log of each ${own}` : `the log of ${event.header.from} ${its}, its own ${own}`;
}

/** Names the leader that the node has heard from within the minimum election timeout (dissertation 4.2.3). */
function describeLeader({ node, header, before, memory }: RaftEvent): string {
  if (before.role === 'leader') return `; it is leader of term ${before.currentTerm}`;
  const contact = (memory as Contacts).get(node);
  if (contact === undefined) return '';
  const elapsed = header.atMicros - contact.atMicros;
  if (elapsed >= before.options.electionTimeoutMinMicros) return '';
  return `; it has heard from leader ${contact.leader} ${formatMicros(elapsed)} before`;
}

function voteOf({ votedFor, self }: RaftState, nodeNames: readonly string[]): string {
  return votedFor === self ? 'itself' : (nodeNames[votedFor] as string);
}

/** Describes a later term in a message. */
function describeTerm({ header, before, after }: RaftEvent): Fact | undefined {
  const { currentTerm: term } = after;
  const message = header.data as RaftMessage;
  if (header.kind !== 'message' || !('term' in message)) return undefined;
  if (term > before.currentTerm) return { text: `moves to term ${term}, the term of ${header.from}`, importance: 1 };
  if (message.type === 'pre-vote-request' || message.term <= term) return undefined;
  return { text: `stays in term ${term}, although ${header.from} is in term ${message.term}`, importance: 2 };
}
