/** Names logs, entries, configurations and groups of nodes in the sentences about Raft. */
import {
  lastLogIndex,
  lastLogTerm,
  type Configuration,
  type KeyValueCommand,
  type KeyValueResult,
  type RaftState,
} from '@barksim/barkfs-nodes/raft';
import type { NodeId } from '@barksim/authoring';
import type { NarratedEvent, Sentence } from '@barksim/authoring/protocols';

export type RaftEvent = NarratedEvent<RaftState>;

/** A sentence without the node at its start. */
export type Fact = Sentence;

export function logOf(state: RaftState): string {
  return endOfLog(lastLogIndex(state), lastLogTerm(state));
}

export function endOfLog(index: number, term: number): string {
  return index === 0 ? 'is empty' : `ends at ${index} (term ${term})`;
}

export function entries(first: number, last: number): string {
  return first === last ? `entry ${first}` : `entries ${first} to ${last}`;
}

function names(nodes: readonly NodeId[], nodeNames: readonly string[]): string {
  const included = nodes.map((node) => nodeNames[node]);
  return included.length < 2 ? included.join('') : `${included.slice(0, -1).join(', ')} and ${included.at(-1)}`;
}

/** Such as `2 of 3 votes (n1 and n2)`. A joint configuration has two counts. */
export function share(
  { voters, outgoing }: Configuration,
  has: readonly boolean[],
  nodeNames: readonly string[],
  what: string,
): string {
  const count = (set: readonly NodeId[]): string => `${set.filter((node) => has[node]).length} of ${set.length}`;
  const counts = outgoing.length === 0 ? count(voters) : `${count(voters)} new and ${count(outgoing)} old`;
  const nodes = names(
    [...has.keys()].filter((node) => has[node] && (voters.includes(node) || outgoing.includes(node))),
    nodeNames,
  );
  return `${counts} ${what}${nodes === '' ? '' : ` (${nodes})`}`;
}

export function describeConfiguration(configuration: Configuration, nodeNames: readonly string[]): string {
  const { voters, outgoing, learners, learnersNext } = configuration;
  return [
    `voters ${names(voters, nodeNames)}`,
    ...(outgoing.length === 0 ? [] : [`joint with ${names(outgoing, nodeNames)}`]),
    ...(learners.length === 0 ? [] : [`learners ${names(learners, nodeNames)}`]),
    ...(learnersNext.length === 0 ? [] : [`later learners ${names(learnersNext, nodeNames)}`]),
  ].join(', ');
}

export function describeCommand(command: KeyValueCommand): string {
  const { f, key } = command;
  if (f === 'get') return `get key ${key}`;
  return f === 'put' ? `put key ${key} ${command.value}` : `cas key ${key} ${command.expected} to ${command.value}`;
}

export function describeResult(result: KeyValueResult): string {
  return result === null ? 'nil' : String(result);
}

/** The role of a node that takes part in elections, for pictures of a run. */
export function roleOf({ role }: Pick<RaftState, 'role'>): 'leader' | 'candidate' | undefined {
  if (role === 'follower') return undefined;
  return role === 'leader' ? role : 'candidate';
}
