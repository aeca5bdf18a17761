/**
 * Checks the messages of processes. A process may queue a request, and its state may move on before the reply leaves.
 * Only the reply shows that it has handled the request.
 */
import { checkSent, type Claim } from './message-checks.ts';
import type { FoundMessage } from '../packets.ts';
import { allOf, has, NOBODY } from '../quorums.ts';
import { checkVoteGranted } from './receipt-checks.ts';
import type { WatchedRun } from './watched-run.ts';

export interface Reply extends FoundMessage {
  readonly from: number;
  readonly to: number;
}

/** Like `checkSent`. A refusal promises nothing, so it may have a term that the process is still storing. */
export function checkPromise(run: WatchedRun, { from, to, message, request }: Reply): Claim | undefined {
  if (message.type === 'other' || isRefusal(message)) return undefined;
  // A reply may have the term to which its sender has moved since. Its promise is for the term of the request.
  const term = Math.min(message.term, request?.term ?? Infinity);
  return checkSent(run, from, to, { ...message, term });
}

function isRefusal(message: Reply['message']): boolean {
  return (message.type === 'vote' && !message.granted) || (message.type === 'append-reply' && !message.success);
}

/** Runs after the event in which the reply was sent. */
export function checkReply(run: WatchedRun, { from, to, message, request }: Reply): void {
  const { nodes, unseenTerm } = run.memory;
  const known = nodes[from]!;
  if (request === undefined || !known.isKnown || known.hasLostData || !has(allOf(known.members), to)) return;
  const { term } = request;
  run.memory.seesRequests = true;
  // A busy node may refuse a request without handling it.
  if (request.type === 'append-entries' && !isRefusal(message) && message.term < term && known.term < term) {
    const seen = `${run.name(from)} accepts AppendEntries of term ${term} from ${run.name(to)}, and stays in term ${known.term}`;
    run.violation('raft/later-term-adopted', seen, [from, to]);
  }
  if (request.type !== 'request-vote' || !isRefusal(message) || message.term !== term || known.term !== term) return;
  // If no other node has reached the term, the voter has adopted it from this candidate, and has no other to vote for.
  const others = run.nodesWhere(
    (other, node) => node !== from && node !== to && (!other.isKnown || other.term >= term),
  );
  if (others === 0 && term > unseenTerm && run.knownTerm(term).leader === NOBODY)
    checkVoteGranted(run, from, to, request);
}
