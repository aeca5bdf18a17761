/** Tells the events of a Raft node in the words of the paper, from its views before and after. */
import type { NarratedEvent, Narrator, Sentence } from '@barksim/sim-core';
import { describeEnd } from './checks/election-checks.ts';
import { isSegment, MessageDescriber, type Sent } from './packets.ts';
import type { KitOptions, RaftMembers, RaftMessageView, RaftNode, RaftView } from './views.ts';

/** `own` is the narrator of the program, such as that of processes. Its sentences stay. */
export function raftNarrator(kit: KitOptions, own: Narrator = {}): Narrator {
  const viewOf = (state: unknown): RaftView | undefined => (state === undefined ? undefined : kit.view(state));
  const messages = kit.message && new MessageDescriber(kit);
  const narrator: Narrator = {
    ...own,
    event(event) {
      const [before, after] = [viewOf(event.before), viewOf(event.after)];
      messages?.follow(event);
      if (after) remember(messages, event, after, narrator);
      const sentences = after ? tell(kit, event, before ?? undefined, after) : [];
      return [...(own.event?.(event) ?? []), ...sentences];
    },
    ...(messages && {
      message(message) {
        const view = messages.describe(message);
        return view ? describeMessage(view, message.type) : (own.message?.(message) ?? message.type);
      },
    }),
    node(state, names) {
      const view = viewOf(state);
      if (!view) return own.node?.(state, names) ?? 'starting';
      return describeNode(kit, view) + (kit.describe === undefined ? '' : `; ${kit.describe(state)}`);
    },
    role(state) {
      const role = viewOf(state)?.role;
      return role === 'leader' || role === 'candidate' ? role : undefined;
    },
  };
  return narrator;
}

/** Notes the leader of each term, vote requests, and the last message on each link that the narrator can describe. */
function remember(
  messages: MessageDescriber | undefined,
  { node, header, memory }: NarratedEvent,
  view: RaftView,
  narrator: Narrator,
): void {
  if (view.role === 'leader') memory.set(`leader of term ${view.term}`, node);
  if (header.kind !== 'message') return;
  const message = messages?.describe(header.data as Sent);
  if (message?.type === 'request-vote') memory.set(`request of ${header.from} in term ${message.term}`, message);
  // The name of a segment, such as `connection request`, says nothing about Raft.
  const isNamed = !isSegment(header.data as Sent) || message;
  const text = isNamed ? narrator.message?.(header.data) : undefined;
  if (text !== undefined && text !== header.type) memory.set(`message from ${header.from} to ${node}`, text);
}

/** Returns a clause about the first of the entries in which the node contradicts its leader, or an empty string. */
function compareWithLeader(kit: KitOptions, event: NarratedEvent, view: RaftView, from: number, to: number): string {
  const { node, memory, stateOf } = event;
  const leader: string = memory.get(`leader of term ${view.term}`) ?? node;
  const its = leader === node ? undefined : kit.view(stateOf(leader));
  if (its?.term !== view.term) return '';
  for (let index = from; index <= to; index += 1) {
    const [own, other] = [termAt(kit, view, index), termAt(kit, its, index)];
    if (own === undefined || other === undefined || own === other) continue;
    const message = memory.get(`message from ${leader} to ${node}`);
    const cause = message === undefined ? '' : `; the last message from ${leader} was ${message}`;
    return `, although entry ${index} has term ${own} in its log, and term ${other} in that of leader ${leader}${cause}`;
  }
  return '';
}

/** Returns a clause about the log in a vote request, or an empty string. A process may vote long after its delivery. */
function describeRequest({ memory }: NarratedEvent, candidate: string, term: number): string {
  const request = memory.get(`request of ${candidate} in term ${term}`);
  if (request === undefined) return '';
  const isEmpty = request.lastLogIndex <= 0 && request.lastLogTerm <= 0;
  return `, whose request claims ${isEmpty ? 'an empty log' : `a log up to ${describeEnd(request)}`}`;
}

function tell(kit: KitOptions, event: NarratedEvent, before: RaftView | undefined, after: RaftView): Sentence[] {
  const { node, nodeNames, hasBooted, header } = event;
  const sentences: Sentence[] = [];
  const say = (importance: Sentence['importance'], text: string) =>
    sentences.push({ text: `${node} ${text}`, importance });
  if (before === undefined || hasBooted) {
    if (before !== undefined) say(3, `restarts as ${describeNode(kit, after)}; it was ${describeNode(kit, before)}`);
    else if (after.term > 0) say(2, `starts as ${describeNode(kit, after)}`);
    return sentences;
  }
  const { term, role } = after;
  const isNewTerm = term !== before.term;
  if (role === 'leader' && (isNewTerm || before.role !== role)) say(3, `becomes ${describeNode(kit, after)}`);
  else if (role === 'candidate' && (isNewTerm || before.role !== role)) say(2, `starts an election in term ${term}`);
  else if (before.role === 'leader' && role !== 'leader') say(3, `steps down, and is ${role} of term ${term}`);
  else if (isNewTerm || role !== before.role) say(1, `becomes ${role} of term ${term}`);
  const vote = nameOf(after.votedFor, nodeNames);
  if (vote !== undefined && vote !== node && (isNewTerm || after.votedFor !== before.votedFor))
    say(2, `votes for ${vote} in term ${term}${describeRequest(event, vote, term)}`);

  const source = header.kind === 'message' && role !== 'leader' ? ` from ${header.from}` : '';
  let changed = Math.min(lastIndexOf(before), lastIndexOf(after)) + 1;
  const floor = Math.max(firstIndexOf(before), firstIndexOf(after));
  while (changed > floor && termAt(kit, before, changed - 1) !== termAt(kit, after, changed - 1)) changed -= 1;
  if (changed <= lastIndexOf(before)) say(3, `removes ${describeEntries(kit, before, changed, lastIndexOf(before))}`);
  if (firstIndexOf(after) > changed && (after.snapshotIndex ?? 0) > (before.snapshotIndex ?? 0))
    say(2, `installs a snapshot up to entry ${after.snapshotIndex}`);
  const appended = Math.max(changed, firstIndexOf(after));
  if (appended <= lastIndexOf(after)) {
    const conflict = compareWithLeader(kit, event, after, appended - 1, appended - 1);
    say(
      conflict === '' ? 1 : 3,
      `appends ${describeEntries(kit, after, appended, lastIndexOf(after))}${source}${conflict}`,
    );
  }
  if (after.commitIndex! > before.commitIndex!) {
    const committed = [before.commitIndex! + 1, after.commitIndex!] as const;
    const conflict = compareWithLeader(kit, event, after, ...committed);
    say(conflict === '' ? 1 : 3, `commits ${describeEntries(kit, after, ...committed)}${conflict}`);
  }

  const members = describeMembers(after.members, nodeNames);
  if (members !== describeMembers(before.members, nodeNames)) say(role === 'leader' ? 3 : 1, `now uses ${members}`);
  return sentences;
}

function nameOf(node: RaftNode | null | undefined, names: readonly string[]): string | undefined {
  return typeof node === 'number' ? names[node] : (node ?? undefined);
}

function firstIndexOf({ firstIndex = 1 }: RaftView): number {
  return firstIndex;
}

export function lastIndexOf({ firstIndex = 1, log = [] }: RaftView): number {
  return firstIndex + log.length - 1;
}

function termAt({ termOf = (entry) => entry.term }: KitOptions, view: RaftView, index: number): number | undefined {
  const entry = view.log?.[index - firstIndexOf(view)];
  return entry === undefined || entry === null ? undefined : termOf(entry);
}

/** Returns text such as `entry 7 of term 2`, or `entries 5 to 7, the last of term 2`. */
function describeEntries(kit: KitOptions, view: RaftView, from: number, to: number): string {
  const term = termAt(kit, view, to);
  if (term === undefined) return from === to ? `entry ${to}` : `entries ${from} to ${to}`;
  if (from === to) return `entry ${to} of term ${term}`;
  return `entries ${from} to ${to}${termAt(kit, view, from) === term ? '' : ', the last'} of term ${term}`;
}

function describeNode(kit: KitOptions, view: RaftView): string {
  const role = `${view.role} of term ${view.term}`;
  if (view.log === undefined) return role;
  const last = lastIndexOf(view);
  const log =
    last <= 0 && view.log.length === 0 ? 'an empty log' : `a log up to ${describeEntries(kit, view, last, last)}`;
  return `${role}, with ${log} and commit index ${view.commitIndex}`;
}

function describeMembers(members: RaftMembers | undefined, names: readonly string[]): string {
  const list = (label: string, nodes: readonly RaftNode[] = []): string[] =>
    nodes.length === 0 ? [] : [`${label} ${nodes.map((node) => nameOf(node, names)).join(' ')}`];
  const { voters, outgoing, learners } = members ?? {};
  const parts = [...list('voters', voters), ...list('outgoing voters', outgoing), ...list('learners', learners)];
  return parts.join(', ') || 'no members';
}

function describeMessage(view: RaftMessageView, type: string): string {
  const ofTerm = `of term ${view.term}`;
  switch (view.type) {
    case 'request-vote':
      return `vote request ${ofTerm}`;
    case 'vote':
      return `${view.granted ? 'vote' : 'refused vote'} ${ofTerm}`;
    case 'append-entries':
      return `AppendEntries ${ofTerm} after entry ${view.prevLogIndex}`;
    case 'append-reply':
      if (view.success && view.matchIndex === null) return `ack ${ofTerm}`;
      return view.success ? `ack ${ofTerm} up to entry ${view.matchIndex}` : `rejection ${ofTerm}`;
    default:
      return `${type} ${ofTerm}`;
  }
}
