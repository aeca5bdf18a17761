/**
 * Checks the replies that processes send. Unlike a state machine, a process may handle a request long after it arrives,
 * so we wait for the reply before checking what the request did.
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

/** Like `checkSent`, but skips refusals. They promise nothing, so they may carry a term that isn't stored yet. */
export function checkPromise(run: WatchedRun, { from, to, message, request }: Reply): Claim | undefined {
  if (message.type === 'other' || isRefusal(message)) return undefined;
  // The sender may have moved to a later term before replying, but its promise applies to the request's term.
  const term = Math.min(message.term, request?.term ?? Infinity);
  return checkSent(run, from, to, { ...message, term });
}

function isRefusal(message: Reply['message']): boolean {
  return (message.type === 'vote' && !message.granted) || (message.type === 'append-reply' && !message.success);
}

/** Checks a reply against its request and the sender's Raft state. Runs after the sending event. */
export function checkReply(run: WatchedRun, { from, to, message, request }: Reply): void {
  const { nodes, unseenTerm } = run.memory;
  const known = nodes[from]!;
  if (request === undefined || !known.isKnown || known.hasLostData || !has(allOf(known.members), to)) return;
  const { term } = request;
  run.memory.seesRequests = true;
  // A busy node may refuse a request without handling it.
  if (request.type === 'append-entries' && !isRefusal(message) && message.term < term && known.term < term) {
    const acceptance = `${run.name(from)} accepts AppendEntries for term ${term} from ${run.name(to)}`;
    run.violation('raft/later-term-adopted', `${acceptance}, but stays in term ${known.term}`, [from, to]);
  }
  if (request.type !== 'request-vote' || !isRefusal(message) || message.term !== term || known.term !== term) return;
  // If no other node has reached this term, the voter learned it from this candidate and has nobody else to vote for.
  const others = run.nodesWhere(
    (other, node) => node !== from && node !== to && (!other.isKnown || other.term >= term),
  );
  if (others === 0 && term > unseenTerm && run.knownTerm(term).leader === NOBODY)
    checkVoteGranted(run, from, to, request);
}
