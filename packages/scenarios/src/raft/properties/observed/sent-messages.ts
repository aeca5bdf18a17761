/** Records what a node sends during an event, so that it can be checked against the node's state afterward. */
import type { ClientReply, KeyValueClientState, RaftMessage, ReadIndexReply } from '@barksim/barkfs-nodes/raft';
import type { NodeId } from '@barksim/authoring';
import type { WorldView } from '@barksim/authoring/protocols';
import { messageOf } from './raft-event.ts';

export interface ExpiredSession {
  readonly client: NodeId;
  readonly session: number;
}

const NO_SESSIONS: readonly ExpiredSession[] = [];

/** A summary of one event's messages. Recipients are bit sets, indexed by node id or by zero-based client number. */
export class SentMessages {
  /** The sender, or -1 if nothing was collected. Only one node sends during an event. */
  by: NodeId = -1;
  /** Nodes that were sent entries. */
  entriesTo = 0;
  /** Nodes that were sent AppendEntries or snapshots. */
  leaderMessagesTo = 0;
  /** The node that was sent TimeoutNow, or -1. */
  timeoutNowTo: NodeId = -1;
  /** Whether the node replied to a read request in the same event that delivered it. */
  hasServedReadImmediately = false;
  /** Clients that were served a read that bypassed the log. */
  readRepliesTo = 0;
  /** Clients whose reads a follower may now serve. */
  readIndexFor = 0;
  /** A bit set of the clients that were sent a result or told that their session expired. */
  repliesTo = 0;
  expiredSessions: readonly ExpiredSession[] = NO_SESSIONS;
  /** A bit set of the clients that were redirected to another node. */
  redirected = 0;
  /** Whether the node replied to a membership change request, and with which outcome. */
  hasRepliedToOperator = false;
  hasRefusedChange = false;
  hasConfirmedChange = false;

  /** Adds an AppendEntries message. `count` is the number of entries. */
  addEntries(from: NodeId, to: NodeId, count: number): void {
    if (count > 0) this.entriesTo |= 1 << to;
    this.leaderMessagesTo |= 1 << to;
    this.by = from;
  }

  /** Records a message other than AppendEntries. `firstClient` is the node id of the first client. */
  add(from: NodeId, to: NodeId, message: RaftMessage, firstClient: NodeId, view: WorldView): void {
    switch (message.type) {
      case 'install-snapshot':
      case 'install-snapshot-chunk':
        this.leaderMessagesTo |= 1 << to;
        break;
      case 'timeout-now':
        this.timeoutNowTo = to;
        break;
      case 'session-expired':
        this.repliesTo |= 1 << (to - firstClient);
        this.expiredSessions = [...this.expiredSessions, { client: to, session: message.session }];
        break;
      case 'change-reply':
        this.hasRepliedToOperator = true;
        if (message.outcome === 'done') this.hasConfirmedChange = true;
        else this.hasRefusedChange = true;
        break;
      case 'not-leader':
        this.redirected |= 1 << (to - firstClient);
        break;
      case 'client-reply':
        this.repliesTo |= 1 << (to - firstClient);
        if (isAwaitedRead(to, message, view)) this.readRepliesTo |= 1 << (to - firstClient);
        if (isReplyToCurrentRead(to, message, view)) this.hasServedReadImmediately = true;
        break;
      case 'read-index-reply':
        if (isAwaitedRead(message.client, message, view)) this.readIndexFor |= 1 << (message.client - firstClient);
        if (isReplyToCurrentRead(to, message, view)) this.hasServedReadImmediately = true;
        break;
      default:
        return;
    }
    this.by = from;
  }

  clear(): void {
    this.by = -1;
    this.entriesTo = 0;
    this.leaderMessagesTo = 0;
    this.timeoutNowTo = -1;
    this.hasServedReadImmediately = false;
    this.readRepliesTo = 0;
    this.readIndexFor = 0;
    if (this.repliesTo !== 0) {
      this.repliesTo = 0;
      this.expiredSessions = NO_SESSIONS;
    }
    this.redirected = 0;
    this.hasRepliedToOperator = false;
    this.hasRefusedChange = false;
    this.hasConfirmedChange = false;
  }
}

/** Identifies a client operation. */
export interface OperationNumber {
  readonly session: number;
  readonly sequence: number;
}

/** Whether this operation is a read that bypasses the log, and the client is still waiting for it. */
export function isAwaitedRead(client: NodeId, { session, sequence }: OperationNumber, view: WorldView): boolean {
  if (view.kindOf(client) !== 'kv-client') return false;
  const state: KeyValueClientState = view.stateOf(client);
  return state.isDirect && state.command !== null && state.session === session && state.sequence === sequence;
}

/** Whether the reply answers the read request delivered by the current event. */
function isReplyToCurrentRead(to: NodeId, reply: ClientReply | ReadIndexReply, view: WorldView): boolean {
  const request = messageOf(view);
  if (request === undefined || view.handledFrom !== to) return false;
  if (request.type !== 'read-request' && request.type !== 'read-index-request') return false;
  if (request.session !== reply.session || request.sequence !== reply.sequence) return false;
  return reply.type === 'client-reply' || (request.type === 'read-index-request' && request.client === reply.client);
}
