/** Describes how Raft nodes treat requests of clients and operators. */
import type {
  ChangeReply,
  ClientReply,
  KeyValueCommand,
  KeyValueResult,
  NotLeader,
  ReadRequest,
  TransferLeadership,
} from '@barksim/barkfs-nodes/raft';
import { describeCommand, describeResult, type Fact, type RaftEvent } from './words.ts';

export function describeRequests(event: RaftEvent): Fact[] {
  const { header, lines, after, nodeNames } = event;
  const facts: Fact[] = [];
  if (header.type === 'transfer-leadership')
    facts.push({
      text: `is asked to make ${nodeNames[(header.data as TransferLeadership).target]} the leader`,
      importance: 2,
    });
  for (const { kind, type, to, data } of lines) {
    if (kind !== 'send') continue;
    switch (type) {
      case 'client-reply': {
        facts.push({
          text: `${describeReply(data as ClientReply, to as string, event)}${describeRead(event)}`,
          importance: 1,
        });
        break;
      }
      case 'not-leader': {
        const { leader } = data as NotLeader;
        facts.push({
          text: `refuses the request of ${to}, because ${leader < 0 ? 'it knows no leader' : `${nodeNames[leader]} leads`}`,
          importance: 1,
        });
        break;
      }
      case 'session-expired':
        facts.push({ text: `tells ${to} that its session has expired`, importance: 2 });
        break;
      case 'change-reply': {
        const { outcome, reason } = data as ChangeReply;
        if (outcome === 'refused') facts.push({ text: `refuses the change of ${to}: ${reason}`, importance: 2 });
        break;
      }
      case 'timeout-now':
        facts.push({ text: `tells ${to} to start an election`, importance: 2 });
        break;
      default:
        break;
    }
  }
  if (facts.length === 0 && header.type === 'read-request' && after.role === 'leader')
    facts.push({ text: `keeps ${describeRequest(event)} until a quorum confirms it as leader`, importance: 1 });
  return facts;
}

function describeReply(
  { session, sequence, result }: ClientReply,
  client: string,
  { after, nodeNames }: RaftEvent,
): string {
  const id = nodeNames.indexOf(client);
  const entry = after.log.findLast(
    (each) => each.client === id && each.session === session && each.sequence === sequence,
  );
  const isPut = (entry?.command as KeyValueCommand | null | undefined)?.f === 'put';
  return isPut
    ? `confirms ${describeCommand(entry!.command as KeyValueCommand)} to ${client}`
    : `replies ${describeResult(result as KeyValueResult)} to ${client}`;
}

/** Says what a node relies on when it serves a read outside the log (dissertation 6.4). */
function describeRead({ header, after }: RaftEvent): string {
  switch (header.type) {
    case 'read-request':
      return ` at once, as ${after.role} of term ${after.currentTerm} with entries applied up to ${after.lastApplied}`;
    case 'read-round-reply':
      return `, because ${header.from} has confirmed it as leader`;
    case 'read-index-reply':
      return `, because ${header.from} has sent the read index, with entries applied up to ${after.lastApplied}`;
    default:
      return '';
  }
}

function describeRequest({ header }: RaftEvent): string {
  return `${describeCommand((header.data as ReadRequest).command as KeyValueCommand)} of ${header.from}`;
}
