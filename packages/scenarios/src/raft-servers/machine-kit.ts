/** The Raft checks for `raftServers`, and the report text that shows each operation and what it changed. */
import type { Check, Micros } from '@barksim/authoring';
import type { NarratedEvent, Narrator, Sentence, Typed } from '@barksim/authoring/protocols';
import { raftKit, type RaftView } from '@barksim/authoring/raft';
import type { RaftMessage, RaftState } from '@barksim/barkfs-nodes/raft';
import { raftViews } from '../raft/views.ts';
import { describeData, describeOperation, findDifference } from './difference.ts';

export function machineKit(group: string, electionTimeout: Micros): Check {
  const describe = ({ machine }: RaftState): string => `state ${describeData(machine)}`;
  return raftKit({ group, ...raftViews, view, describe, electionTimeout });
}

/** Returns a server's state for `raftKit`, re-indexing per-node arrays from node ids to positions in the group. */
function view(state: RaftState): RaftView {
  const { firstNode = 0 } = state.options;
  if (firstNode === 0) return raftViews.view(state);
  const matchIndex = state.matchIndex.slice(firstNode);
  const nextIndex = state.nextIndex.slice(firstNode);
  return { ...raftViews.view(state), matchIndex, nextIndex };
}

export const machineNarrator: Narrator<RaftState, RaftMessage> = {
  event: (event) => (event.hasBooted ? [] : describeApplied(event)),
  message: (message) => ('command' in message ? describeOperation(message.command as Typed) : message.type),
};

function describeApplied({ node, before, after, nodeNames }: NarratedEvent<RaftState>): Sentence[] {
  const [from, to] = [before.lastApplied, after.lastApplied].map((index) => Math.max(index - after.baseIndex, 0));
  const operations = after.log
    .slice(from, to)
    .filter(({ client }) => client >= 0)
    .map(({ client, command }) => `${describeOperation(command as Typed)} from ${nodeNames[client]}`);
  if (operations.length === 0) return [];
  const what = operations.length <= 2 ? operations.join(' and ') : `${operations.length} operations`;
  const change = findDifference(before.machine, after.machine, 'state');
  const effect = change === undefined ? '' : `: ${change.path} changes from ${change.one} to ${change.other}`;
  return [{ text: `${node} applies ${what}${effect}`, importance: after.role === 'leader' ? 2 : 0 }];
}
