/** Describes the events that `raftKit` doesn't cover in failure reports, such as client replies and pre-votes. */
import { formatMicros, type NodeId } from '@barksim/authoring';
import type { NarratedEvent, Sentence } from '@barksim/authoring/protocols';
import type { RaftKitOptions } from '@barksim/authoring/raft';
import {
  CONFIGURATION,
  isVoter,
  lastLogIndex,
  lastLogTerm,
  type ClientReply,
  type Configuration,
  type KeyValueCommand,
  type LogEntry,
  type RaftMessage,
  type RaftState,
} from '@barksim/barkfs-nodes/raft';

type RaftEvent = NarratedEvent<RaftState>;

/** Adds a sentence to the failure report's timeline, prefixed with the node's name. */
type Say = (importance: Sentence['importance'], text: string) => void;

/** Number of empty heartbeats that count as a stall. A few are normal while the leader probes or waits for acks. */
const MIN_HEARTBEATS = 3;

/** The `raftKit` options that describe this Raft's nodes, events and messages in failure reports. */
export const raftStory = {
  describe({ isRetired, configuration, self }) {
    if (isRetired) return 'has lost its disk';
    return isVoter(configuration, self) ? '' : 'not a voter';
  },
  story: { event: describeEvent, entry: describeEntry, message: nameMessage, isRoutine },
} satisfies Partial<RaftKitOptions<RaftState, LogEntry, RaftMessage>>;

function describeEvent(event: RaftEvent): Sentence[] {
  const { node, header, lines, before, after, hasBooted } = event;
  if (hasBooted) return [];
  const sentences: Sentence[] = [];
  const say: Say = (importance, text) => void sentences.push({ text: `${node} ${text}`, importance });
  for (const { kind, to, data } of lines) if (kind === 'send') describeSent(event, data as RaftMessage, to!, say);
  if (header.kind === 'message') describeReceived(event, header.data as RaftMessage, say);
  if (header.type === 'heartbeat' && after.role === 'leader') describeStall(event, say);
  if (before.role === 'leader' && after.role !== 'leader') explainStepDown(event, say);
  return sentences;
}

function describeSent(event: RaftEvent, message: RaftMessage, to: string, say: Say): void {
  switch (message.type) {
    case 'client-reply':
      return say(1, describeReply(event, message, to) + describeRead(event));
    case 'not-leader': {
      const reason =
        message.leader < 0 ? "it doesn't know who the leader is" : `${event.nodeNames[message.leader]} is the leader`;
      return say(1, `refuses ${to}'s request, because ${reason}`);
    }
    case 'session-expired':
      return say(2, `tells ${to} that its session has expired`);
    case 'change-reply':
      if (message.outcome === 'refused') say(2, `refuses ${to}'s change: ${message.reason}`);
      return;
    case 'timeout-now':
      return say(2, `tells ${to} to start an election`);
    case 'pre-vote': {
      const verb = message.granted ? 'grants' : 'refuses';
      return say(message.granted ? 1 : 2, `${verb} ${to} a pre-vote${describePreVoteRequest(event)}`);
    }
    default:
      return;
  }
}

function describePreVoteRequest({ header, after }: RaftEvent): string {
  const request = header.data as RaftMessage | undefined;
  if (request?.type !== 'pre-vote-request') return '';
  const claimed = `entry ${request.lastLogIndex} of term ${request.lastLogTerm}`;
  const own = `entry ${lastLogIndex(after)} of term ${lastLogTerm(after)}`;
  const logs = claimed === own ? '' : `; ${header.from}'s log ends with ${claimed}, and its own with ${own}`;
  return ` for term ${request.term + 1}${logs}`;
}

function describeReceived(event: RaftEvent, message: RaftMessage, say: Say): void {
  const { node, header, before, after, nodeNames, memory } = event;
  switch (message.type) {
    case 'transfer-leadership':
      return say(2, `is asked to make ${nodeNames[message.target]} the leader`);
    case 'read-request':
      if (after.role === 'leader' && after.pendingReads.length > before.pendingReads.length)
        say(1, `holds ${header.from}'s ${nameMessage(message)} until a quorum confirms it as leader`);
      return;
    case 'vote':
      if (after.role === 'leader' && before.role !== 'leader' && message.requestTerm !== message.term)
        say(3, `counted ${header.from}'s reply to a vote request from term ${message.requestTerm}`);
      return;
    case 'append-entries':
    case 'install-snapshot':
      if (message.term >= after.currentTerm) memory.set(`lease of ${node}`, header);
      return;
    case 'request-vote':
    case 'pre-vote-request': {
      // A node that has just heard from a leader may turn candidates down (dissertation 4.2.3).
      const contact = memory.get(`lease of ${node}`);
      const elapsedMicros = header.atMicros - (contact?.atMicros ?? -Infinity);
      if (elapsedMicros < before.options.electionTimeoutMinMicros)
        say(1, `heard from leader ${contact.from} ${formatMicros(elapsedMicros)} earlier`);
      return;
    }
    default:
      return;
  }
}

function explainStepDown({ header, before, after, nodeNames }: RaftEvent, say: Say): void {
  const { currentTerm, configuration, configurationIndex, commitIndex, self } = after;
  if (currentTerm > before.currentTerm) return;
  if (!isVoter(configuration, self)) {
    const status = configurationIndex > commitIndex ? 'not committed' : 'committed';
    say(2, `is removed as a voter by entry ${configurationIndex}, which is ${status}`);
  } else if (header.kind === 'timer') {
    const heard = before.peers.filter((peer) => before.contacts[peer]);
    say(2, `has heard from ${listNames(heard, nodeNames) || 'no other node'} since its last quorum check`);
  }
}

/** Describes a leader that keeps sending only heartbeats to a follower that lacks entries. */
function describeStall({ node, lines, after, nodeNames, memory }: RaftEvent, say: Say): void {
  const last = lastLogIndex(after);
  const appends = lines.filter(({ kind, type }) => kind === 'send' && type === 'append-entries');
  for (const peer of after.peers) {
    const name = nodeNames[peer]!;
    const match = after.matchIndex[peer]!;
    const key = `heartbeats from ${node} to ${name}`;
    const hasEntries = appends.some(({ to, data }) => to === name && !isRoutine(data as RaftMessage));
    const count = match === last || hasEntries ? 0 : (memory.get(key) ?? 0) + 1;
    memory.set(key, count);
    if (count >= MIN_HEARTBEATS)
      say(2, `sends ${name} only a heartbeat, although ${name} has acknowledged just ${match} of ${last} entries`);
  }
}

function describeReply({ after, nodeNames }: RaftEvent, reply: ClientReply, client: string): string {
  const request = { ...reply, client: nodeNames.indexOf(client) };
  const command = after.log.findLast((entry) => isSameRequest(entry, request))?.command as KeyValueCommand | undefined;
  if (command?.f === 'put') return `confirms ${describeCommand(command)} to ${client}`;
  return `replies ${reply.result ?? 'nil'} to ${client}`;
}

/** Explains why a node considered it safe to serve a read that bypasses the log (dissertation 6.4). */
function describeRead({ header, after }: RaftEvent): string {
  switch (header.type) {
    case 'read-request':
      return ` immediately, as ${after.role} in term ${after.currentTerm}, having applied up to ${after.lastApplied}`;
    case 'read-round-reply':
      return `, because ${header.from} confirmed it as leader`;
    case 'read-index-reply':
      return `, because ${header.from} sent the read index, and the local log is applied up to ${after.lastApplied}`;
    default:
      return '';
  }
}

function describeEntry(entry: LogEntry, { after, nodeNames }: RaftEvent): string | undefined {
  const { client, command } = entry;
  if (command === null) return undefined;
  if (client === CONFIGURATION) return describeConfiguration(command as Configuration, nodeNames);
  // Clients retry when they get no reply, so a request can appear in the log twice.
  const first = after.baseIndex + 1 + after.log.findIndex((other) => isSameRequest(other, entry));
  const copy = first === lastLogIndex(after) ? '' : `, a duplicate of entry ${first}`;
  return `${nodeNames[client]}'s ${describeCommand(command as KeyValueCommand)}${copy}`;
}

function isSameRequest(entry: LogEntry, other: Pick<LogEntry, 'client' | 'session' | 'sequence'>): boolean {
  return entry.client === other.client && entry.session === other.session && entry.sequence === other.sequence;
}

function nameMessage(message: RaftMessage): string | undefined {
  switch (message.type) {
    case 'pre-vote-request':
      return `pre-vote request for term ${message.term + 1}`;
    case 'append-entries': {
      const first = message.prevLogIndex + 1;
      const last = message.prevLogIndex + message.entries.length;
      if (last < first) return `heartbeat for term ${message.term}`;
      return first === last ? `entry ${first}` : `entries ${first} to ${last}`;
    }
    case 'install-snapshot':
      return `snapshot up to entry ${message.snapshot.lastIndex}`;
    case 'install-snapshot-chunk':
      return `${message.isLast ? 'last part' : 'part'} of the snapshot up to entry ${message.lastIndex}`;
    case 'client-request':
    case 'read-request':
      return message.command === null ? 'request for a session' : describeCommand(message.command as KeyValueCommand);
    default:
      return undefined;
  }
}

function isRoutine(message: RaftMessage): boolean {
  if (message.type === 'vote') return !message.granted;
  if (message.type === 'append-entries') return message.entries.length === 0;
  return message.type !== 'request-vote';
}

export function describeCommand(command: KeyValueCommand): string {
  const { f, key } = command;
  if (f === 'get') return `get key ${key}`;
  return f === 'put' ? `put key ${key} ${command.value}` : `cas key ${key} ${command.expected} to ${command.value}`;
}

export function describeConfiguration(configuration: Configuration, nodeNames: readonly string[]): string {
  const { voters, outgoing, learners, learnersNext } = configuration;
  return [
    `voters ${listNames(voters, nodeNames)}`,
    ...(outgoing.length === 0 ? [] : [`joint with ${listNames(outgoing, nodeNames)}`]),
    ...(learners.length === 0 ? [] : [`learners ${listNames(learners, nodeNames)}`]),
    ...(learnersNext.length === 0 ? [] : [`future learners ${listNames(learnersNext, nodeNames)}`]),
  ].join(', ');
}

function listNames(nodes: readonly NodeId[], nodeNames: readonly string[]): string {
  const included = nodes.map((node) => nodeNames[node]);
  return included.length < 2 ? included.join('') : `${included.slice(0, -1).join(', ')} and ${included.at(-1)}`;
}
