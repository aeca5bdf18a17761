/** Describes changes of logs and commit indexes, and what a leader knows about the logs of its followers. */
import {
  CONFIGURATION,
  lastLogIndex,
  lastLogTerm,
  NOBODY,
  termAt,
  type AppendEntries,
  type AppendReply,
  type Configuration,
  type KeyValueCommand,
  type LogEntry,
  type RaftMessage,
  type RaftState,
} from '@barksim/barkfs-nodes/raft';
import { nameMessage } from './messages.ts';
import {
  describeCommand,
  describeConfiguration,
  endOfLog,
  entries,
  logOf,
  share,
  type Fact,
  type RaftEvent,
} from './words.ts';

export function describeLog(event: RaftEvent): Fact | undefined {
  const { header, before, after } = event;
  const [previousLast, last] = [lastLogIndex(before), lastLogIndex(after)];
  if (after.snapshotIndex > previousLast)
    return { text: `installs a snapshot up to entry ${after.snapshotIndex}`, importance: 2 };
  let same = Math.min(last, previousLast);
  const oldest = Math.max(before.baseIndex, after.baseIndex);
  while (same > oldest && termAt(before, same) !== termAt(after, same)) same -= 1;
  const added = last > same ? `adds ${describeAdded(event, same + 1)}` : undefined;
  if (previousLast > same) {
    const removed = `removes ${entriesWithTerm(before, same + 1, previousLast)}`;
    const why = header.type === 'append-entries' ? `, because ${header.from} sends ${describeSent(event)}` : '';
    return { text: added === undefined ? `${removed}${why}` : `${removed}${why}, and ${added}`, importance: 3 };
  }
  if (added !== undefined) {
    if (header.type !== 'append-entries') return { text: added, importance: 1 };
    const { prevLogIndex } = header.data as AppendEntries;
    const gap = prevLogIndex > previousLast ? `, which sent what follows entry ${prevLogIndex}` : '';
    return { text: `${added} from ${header.from}${gap}`, importance: 1 };
  }
  return header.type === 'append-entries' ? describeRejection(event) : undefined;
}

export function describeSnapshot({ before, after }: RaftEvent): Fact | undefined {
  const { snapshotIndex } = after;
  if (snapshotIndex <= before.snapshotIndex || snapshotIndex > lastLogIndex(before)) return undefined;
  return { text: `takes a snapshot up to entry ${snapshotIndex}`, importance: 1 };
}

/** Such as `entries 3 to 5 of term 2`, or `entries 1 to 5, the last of term 2`. */
function entriesWithTerm(state: RaftState, first: number, last: number): string {
  const term = termAt(state, last);
  const isOneTerm = first === last || (first >= state.baseIndex && termAt(state, first) === term);
  return `${entries(first, last)}${isOneTerm ? '' : ', the last'} of term ${term}`;
}

/** Such as `entry 4 after entry 3 (term 1)`. */
function describeSent({ header }: RaftEvent): string {
  const { prevLogIndex, prevLogTerm, entries: sent } = header.data as AppendEntries;
  const what = sent.length === 0 ? 'a heartbeat' : entries(prevLogIndex + 1, prevLogIndex + sent.length);
  return prevLogIndex === 0 ? `${what} from the start` : `${what} after entry ${prevLogIndex} (term ${prevLogTerm})`;
}

function replyOf({ lines, header }: RaftEvent): AppendReply | undefined {
  return lines.find(({ kind, type, to }) => kind === 'send' && type === 'append-reply' && to === header.from)
    ?.data as AppendReply;
}

/** Names the terms or ends that a follower compares (§5.3). */
function describeRejection(event: RaftEvent): Fact | undefined {
  const { header, after } = event;
  const { term, prevLogIndex } = header.data as AppendEntries;
  const isStale = term < after.currentTerm;
  if (replyOf(event)?.success !== false && !isStale) return undefined;
  const own = isStale
    ? `it is in term ${after.currentTerm}, ${header.from} in term ${term}`
    : prevLogIndex > lastLogIndex(after)
      ? `its log ${logOf(after)}`
      : `its own entry ${prevLogIndex} has term ${termAt(after, prevLogIndex)}`;
  const verb = replyOf(event) === undefined ? 'receives' : 'rejects';
  return { text: `${verb} ${describeSent(event)} from ${header.from}; ${own}`, importance: 2 };
}

/** Includes the content of a single entry. */
function describeAdded({ after, nodeNames }: RaftEvent, first: number): string {
  const last = lastLogIndex(after);
  const text = entriesWithTerm(after, first, last);
  const entry = after.log.at(-1) as LogEntry;
  const { client, command } = entry;
  if (first < last || command === null) return text;
  if (client === CONFIGURATION) return `${text} (${describeConfiguration(command as Configuration, nodeNames)})`;
  return `${text} (${describeCommand(command as KeyValueCommand)} of ${nodeNames[client]}${copyOf(entry, after)})`;
}

/** A client that gets no reply repeats its request, and the log may get it twice. */
function copyOf({ client, session, sequence }: LogEntry, { log, baseIndex }: RaftState): string {
  if (client === NOBODY) return '';
  const first = log.findIndex(
    (other) => other.client === client && other.session === session && other.sequence === sequence,
  );
  return first === log.length - 1 ? '' : `, like entry ${baseIndex + first + 1}`;
}

export function describeCommit(event: RaftEvent): Fact | undefined {
  const { header, before, after, nodeNames } = event;
  const { commitIndex } = after;
  if (commitIndex < before.commitIndex) {
    const cause =
      header.kind === 'message' ? ` after ${nameMessage(header.data as RaftMessage)} from ${header.from}` : '';
    return { text: `lowers its commit index from ${before.commitIndex} to ${commitIndex}${cause}`, importance: 3 };
  }
  if (commitIndex === before.commitIndex) return undefined;
  const what = `commits ${entriesWithTerm(after, before.commitIndex + 1, commitIndex)}`;
  if (after.role !== 'leader') {
    const { leaderCommit = commitIndex } = (header.data ?? {}) as Partial<AppendEntries>;
    const early = leaderCommit < commitIndex ? `; ${header.from} has committed up to ${leaderCommit}` : '';
    return { text: `${what}${early}`, importance: early === '' ? 1 : 3 };
  }
  const holders = after.matchIndex.map((index) => index >= commitIndex);
  const wrong = [...holders.keys()]
    .filter((node) => holders[node])
    .map((node) => describeMismatch(event, nodeNames[node] as string, commitIndex));
  return {
    text: `${what}, held by ${share(after.configuration, holders, nodeNames, 'voters')}${wrong.join('')}`,
    importance: 2,
  };
}

/** Describes the log of a follower if it differs from what its leader assumes. Otherwise returns an empty string. */
function describeMismatch({ node, after, stateOf }: RaftEvent, follower: string, index: number): string {
  if (follower === node) return '';
  const log = stateOf(follower) as RaftState;
  if (index <= Math.max(log.baseIndex, after.baseIndex) || termAt(log, index) === termAt(after, index)) return '';
  return index > lastLogIndex(log)
    ? `; the log of ${follower} ${logOf(log)}`
    : `; entry ${index} of ${follower} has term ${termAt(log, index)}`;
}

/** Describes an ack that covers more entries than the earlier ones of the node. */
export function describeAck({ node, lines, memory }: RaftEvent): Fact | undefined {
  const line = lines.find(
    ({ kind, type, data }) => kind === 'send' && type === 'append-reply' && (data as AppendReply).success,
  );
  if (line === undefined) return undefined;
  const { term, matchIndex } = line.data as AppendReply;
  const key = `acknowledged by ${node} in ${term}`;
  if (matchIndex <= (memory.get(key) ?? 0)) return undefined;
  memory.set(key, matchIndex);
  return { text: `acknowledges the log up to entry ${matchIndex} to ${line.to}`, importance: 1 };
}

/** Fewer heartbeats without entries are normal: the leader waits for acks, or probes where the logs match. */
const MIN_HEARTBEATS = 3;

/** Describes a leader that has sent a follower only heartbeats, although the follower lacks entries. */
export function describeStandstill({ node, header, lines, after, nodeNames, memory }: RaftEvent): Fact[] {
  if (header.type !== 'heartbeat' || after.role !== 'leader') return [];
  const last = lastLogIndex(after);
  return after.peers.flatMap((peer): Fact[] => {
    const name = nodeNames[peer] as string;
    const match = after.matchIndex[peer] as number;
    const key = `heartbeats from ${node} to ${name}`;
    const hasEntries = lines.some(
      ({ kind, to, type, data }) =>
        kind === 'send' && to === name && type === 'append-entries' && (data as AppendEntries).entries.length > 0,
    );
    const count = match === last || hasEntries ? 0 : (memory.get(key) ?? 0) + 1;
    memory.set(key, count);
    if (count < MIN_HEARTBEATS) return [];
    const text = `sends ${name} only a heartbeat, although ${name} has acknowledged just ${match} of ${last} entries`;
    return [{ text, importance: 2 }];
  });
}

/** Describes what a leader learns from a reply. */
export function describeProgress(event: RaftEvent): Fact | undefined {
  const { header, before, after, nodeNames } = event;
  if (after.role !== 'leader' || before.role !== 'leader' || header.kind !== 'message') return undefined;
  const from = header.from as string;
  const peer = nodeNames.indexOf(from);
  const [previous, match] = [before.matchIndex[peer], after.matchIndex[peer]];
  if (previous === undefined || match === undefined) return undefined;
  const { type, data } = header;
  const { term, success, prevLogIndex } = data as AppendReply;
  const age = type === 'append-reply' && term < after.currentTerm ? `, from a reply of term ${term}` : '';
  if (match < previous)
    return { text: `lowers its match index for ${from} from ${previous} to ${match}${age}`, importance: 3 };
  if (match > previous) {
    const wrong = describeMismatch(event, from, match);
    const importance = wrong === '' && age === '' ? 1 : 3;
    return { text: `notes that ${from} holds the log up to entry ${match}${age}${wrong}`, importance };
  }
  if (type !== 'append-reply' || success) return undefined;
  const next = after.nextIndex[peer] as number;
  const reaction = next === before.nextIndex[peer] ? 'still' : 'next';
  return {
    text: `learns that ${from} has rejected what follows entry ${prevLogIndex}, and ${reaction} sends entry ${next}`,
    importance: 1,
  };
}

export function describeRestart({ node, before, after }: RaftEvent): Fact {
  const changes: string[] = [];
  const [lost, kept] = [lastLogIndex(before), lastLogIndex(after)];
  if (after.currentTerm !== before.currentTerm)
    changes.push(`its term was ${before.currentTerm}, and is ${after.currentTerm}`);
  else if (after.votedFor !== before.votedFor) changes.push(`it has forgotten its vote of term ${after.currentTerm}`);
  if (kept !== lost) changes.push(`its log ended at ${lost}, and ${endOfLog(kept, lastLogTerm(after))}`);
  return {
    text: `${node} restarts${changes.length === 0 ? '' : `: ${changes.join(', ')}`}`,
    importance: changes.length === 0 ? 2 : 3,
  };
}
