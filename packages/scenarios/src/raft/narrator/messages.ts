/** Names the messages of Raft, for the story of a failure. */
import type { KeyValueCommand, RaftMessage } from '@barksim/barkfs-nodes/raft';
import { describeCommand, entries } from './words.ts';

export function nameMessage(message: RaftMessage): string {
  switch (message.type) {
    case 'request-vote':
      return `vote request of term ${message.term}`;
    case 'pre-vote-request':
      return `pre-vote request for term ${message.term + 1}`;
    case 'vote':
      return `${message.granted ? 'vote' : 'refusal to vote'} in term ${message.term}`;
    case 'append-entries':
      return message.entries.length === 0
        ? `heartbeat of term ${message.term}`
        : entries(message.prevLogIndex + 1, message.prevLogIndex + message.entries.length);
    case 'append-reply':
      return message.success
        ? `ack of the log up to ${message.matchIndex} in term ${message.term}`
        : `rejection of what follows entry ${message.prevLogIndex}`;
    case 'install-snapshot':
      return `snapshot up to entry ${message.snapshot.lastIndex}`;
    case 'install-snapshot-chunk':
      return `${message.isLast ? 'last part' : 'part'} of the snapshot up to entry ${message.lastIndex}`;
    case 'client-request':
    case 'read-request':
      return message.command === null ? 'request for a session' : describeCommand(message.command as KeyValueCommand);
    default:
      return message.type;
  }
}

/** Whether the loss of a message does not matter. */
export function isRoutine(message: RaftMessage): boolean {
  if (message.type === 'vote') return !message.granted;
  if (message.type === 'append-entries') return message.entries.length === 0;
  return message.type !== 'request-vote';
}
