/** Describes changes to logs and commit indexes, and what a leader believes about its followers' logs. */
import type { RaftNode, RaftView } from '../views.ts';
import type { Step } from './step.ts';
import { describeEntries, describeLog, firstIndexOf, lastIndexOf, termAt } from './words.ts';

export function describeReplication(step: Step): void {
  describeLogChange(step);
  describeRejection(step);
  describeAck(step);
  describeProgress(step);
  describeCommit(step);
  describeMembershipChange(step);
}

function describeMembershipChange(step: Step): void {
  const { kit, before, after } = step;
  const members = describeMembers(step, after);
  // If appending one entry caused the change, the entry's description already lists the members.
  const onlyAppendsOne = lastIndexOf(after) === lastIndexOf(before) + 1 && after.commitIndex === before.commitIndex;
  const isShown = onlyAppendsOne && kit.story?.entry !== undefined;
  if (!isShown && members !== describeMembers(step, before))
    step.say(after.role === 'leader' ? 3 : 1, `now uses ${members}`);
}

function describeLogChange(step: Step): void {
  const { kit, before, after, from } = step;
  const floor = Math.max(firstIndexOf(before), firstIndexOf(after));
  let changed = Math.min(lastIndexOf(before), lastIndexOf(after)) + 1;
  while (changed > floor && termAt(kit, before, changed - 1) !== termAt(kit, after, changed - 1)) changed -= 1;
  if (changed <= lastIndexOf(before)) {
    const request = describeAppendEntries(step);
    const cause = request === undefined ? step.describeCause() : `, because ${from} sends ${request}`;
    step.say(3, `removes ${describeEntries(kit, before, changed, lastIndexOf(before))}${cause}`);
  }
  if ((after.snapshotIndex ?? 0) > (before.snapshotIndex ?? 0)) {
    if (firstIndexOf(after) > changed)
      step.say(2, `installs a snapshot up to entry ${after.snapshotIndex}${step.describeCause()}`);
    else step.say(1, `takes a snapshot up to entry ${after.snapshotIndex}`);
  }
  describeAppended(step, Math.max(changed, firstIndexOf(after)));
}

function describeAppended(step: Step, first: number): void {
  const { kit, event, before, after, received, from } = step;
  const last = lastIndexOf(after);
  if (first > last) return;
  const content = first === last ? kit.story?.entry?.(after.log!.at(-1), event) : undefined;
  const entries = describeEntries(kit, after, first, last) + (content ? ` (${content})` : '');
  const source = event.header.kind === 'message' && after.role !== 'leader' ? ` from ${from}` : '';
  const leavesGap = received?.type === 'append-entries' && received.prevLogIndex > lastIndexOf(before);
  const gap = leavesGap ? `, which sent ${describeAppendEntries(step)}` : '';
  const conflict = compareWithLeader(step, first - 1, first - 1);
  step.say(conflict === '' ? 1 : 3, `appends ${entries}${source}${gap}${conflict}`);
}

/** Returns text such as `entry 4 after entry 3 of term 1`, if the node handles AppendEntries. */
function describeAppendEntries({ kit, event, received }: Step): string | undefined {
  if (received?.type !== 'append-entries') return undefined;
  const { prevLogIndex, prevLogTerm } = received;
  const name = kit.story?.message?.(event.header.data) ?? 'AppendEntries';
  const isAtStart = prevLogIndex <= 0 && prevLogTerm <= 0;
  return isAtStart ? `${name} at the start of the log` : `${name} after entry ${prevLogIndex} of term ${prevLogTerm}`;
}

/** Explains a rejected AppendEntries by showing the terms or entries that the follower compared (§5.3). */
function describeRejection(step: Step): void {
  const { event, after, received, from } = step;
  if (received?.type !== 'append-entries') return;
  const isStale = received.term < after.term;
  const rejects = step.sent('append-reply').some(({ success }) => !success);
  if (!isStale && !rejects) return;
  const reason = isStale
    ? `; it is in term ${after.term}, and ${from} in term ${received.term}`
    : describeEntryOf(step, event.node, after, received.prevLogIndex);
  step.say(2, `${rejects ? 'rejects' : 'receives'} ${describeAppendEntries(step)} from ${from}${reason}`);
}

/** Describes each AppendEntries reply in which the node acknowledges a higher index than before in the same term. */
function describeAck(step: Step): void {
  const { node, memory } = step.event;
  for (const { to, term, success, matchIndex } of step.sent('append-reply')) {
    const key = `acknowledged by ${node} in term ${term}`;
    if (!success || (matchIndex ?? 0) <= (memory.get(key) ?? 0)) continue;
    memory.set(key, matchIndex);
    step.say(1, `tells ${to} that it has the log up to entry ${matchIndex}`);
  }
}

/** Describes what a leader learns from a reply. */
function describeProgress(step: Step): void {
  const { before, after, received, from } = step;
  if (after.role !== 'leader' || before.role !== 'leader' || received === undefined) return;
  const peer = step.servers.indexOf(from);
  const previous = before.matchIndex?.[peer];
  const match = after.matchIndex?.[peer];
  const next = after.nextIndex?.[peer];
  if (previous === undefined || match === undefined) return;
  const age = received.term < after.term ? `, from a reply for term ${received.term}` : '';
  if (match < previous) {
    step.say(3, `lowers its match index for ${from} from ${previous} to ${match}${age}`);
  } else if (match > previous) {
    const doubts = age + compareWithFollower(step, from, match);
    step.say(doubts === '' ? 1 : 3, `records that ${from} has the log up to entry ${match}${doubts}`);
  } else if (received.type === 'append-reply' && !received.success && next !== undefined) {
    const reaction = next === before.nextIndex?.[peer] ? 'stays' : 'becomes';
    step.say(1, `gets a rejection from ${from}, whose next index ${reaction} ${next}`);
  }
}

function describeCommit(step: Step): void {
  const { kit, event, before, after } = step;
  const previous = before.commitIndex;
  const { commitIndex, matchIndex } = after;
  if (previous === undefined || commitIndex === undefined || commitIndex === previous) return;
  if (commitIndex < previous) {
    const cause = describeLastMessage(step, step.from);
    return step.say(3, `lowers its commit index from ${previous} to ${commitIndex}${cause}`);
  }
  const commits = `commits ${describeEntries(kit, after, previous + 1, commitIndex)}`;
  if (after.role !== 'leader' || matchIndex === undefined) {
    const conflict = compareWithLeader(step, previous + 1, commitIndex);
    return step.say(conflict === '' ? 1 : 3, `${commits}${conflict || step.describeCause()}`);
  }
  // Many implementations keep no match index for the leader itself.
  const holders = step.servers.filter((name, peer) => name === event.node || matchIndex[peer]! >= commitIndex);
  const doubts = holders.map((name) => compareWithFollower(step, name, commitIndex)).join('');
  step.say(2, `${commits}, held by ${step.countAmongVoters(holders, 'voters')}${doubts}`);
}

/** Returns a clause describing the first entry in the range that differs from the leader's, if any. */
function compareWithLeader(step: Step, first: number, last: number): string {
  const { kit, after } = step;
  const { node, memory, stateOf } = step.event;
  const leader: string = memory.get(`leader of term ${after.term}`) ?? node;
  const leaderView = leader === node ? undefined : kit.view(stateOf(leader));
  if (leaderView?.term !== after.term) return '';
  for (let index = first; index <= last; index += 1) {
    const own = termAt(kit, after, index);
    const other = termAt(kit, leaderView, index);
    if (own === undefined || other === undefined || own === other) continue;
    const conflict = `entry ${index} has term ${own} in its log, but term ${other} in leader ${leader}'s`;
    return `, although ${conflict}${describeLastMessage(step, leader)}`;
  }
  return '';
}

function describeLastMessage({ event }: Step, sender: string): string {
  const message = event.memory.get(`message from ${sender} to ${event.node}`);
  return message === undefined ? '' : `; the last message from ${sender} was ${message}`;
}

/** Returns a clause about a follower's log, if it lacks the entry that its leader believes it has. */
function compareWithFollower(step: Step, follower: string, index: number): string {
  const { kit, event, after, received } = step;
  const expected = termAt(kit, after, index);
  if (received === undefined || follower === event.node || index < firstIndexOf(after)) return '';
  const view = kit.view(event.stateOf(follower));
  return !view || termAt(kit, view, index) === expected ? '' : describeEntryOf(step, follower, view, index);
}

/** Returns a clause such as `; n2 has entry 7 of term 2`, or an empty string if that part of the log is unknown. */
function describeEntryOf({ kit }: Step, node: string, view: RaftView, index: number): string {
  if (view.log === undefined || index < firstIndexOf(view)) return '';
  const held = index > lastIndexOf(view) ? describeLog(kit, view) : describeEntries(kit, view, index, index);
  return `; ${node} has ${held}`;
}

function describeMembers(step: Step, { members }: RaftView): string {
  const list = (label: string, nodes: readonly RaftNode[] = []): string[] =>
    nodes.length === 0 ? [] : [`${label} ${nodes.map((node) => step.nameOf(node)).join(' ')}`];
  const { voters, outgoing, learners } = members ?? {};
  const parts = [...list('voters', voters), ...list('outgoing voters', outgoing), ...list('learners', learners)];
  return parts.join(', ') || 'no members';
}
