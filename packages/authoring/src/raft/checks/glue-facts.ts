/**
 * A mistake in the `disk`, `ids` or `view` option can look exactly like a Raft bug. These hints are appended to a
 * violation to help the reader tell the two apart. They never change a verdict.
 */
import type { RaftProperty } from '../properties.ts';
import { NO_TERM } from '../view-reader.ts';
import type { WatchedRun } from './watched-run.ts';

const MAX_FILES = 6;

/** The `disk` function that each property relies on. */
const DISK_READERS: Partial<Record<RaftProperty, 'hardState' | 'termAt'>> = {
  'raft/durable-term': 'hardState',
  'raft/durable-vote': 'hardState',
  'raft/elected-by-quorum': 'hardState',
  'raft/durable-ack': 'termAt',
  'raft/committed-on-quorum': 'termAt',
};

/** Returns the hints for a violation. `node` is the first node involved in it. */
export function listGlueFacts(run: WatchedRun, property: RaftProperty, node: number): string[] {
  const facts = [describeUnreadDisk(run, property, node), describeMissingOwnVote(run), describeEmptyRestart(run)];
  return facts.filter((fact) => fact !== undefined);
}

/** Hints at a wrong path or file format in the `disk` option. */
function describeUnreadDisk(run: WatchedRun, property: RaftProperty, node: number): string | undefined {
  const { reader, world, memory } = run;
  const read = DISK_READERS[property];
  if (read === undefined || !reader.hasDisk) return undefined;
  const files = Object.entries(world.durableFileSizesOf?.(reader.firstId + node) ?? {});
  if (files.every(([, bytes]) => bytes === 0)) return undefined;
  const { firstIndex } = memory.nodes[node]!;
  const isFound =
    read === 'hardState' ? reader.storedState(node).term > 0 : reader.storedTermAt(node, firstIndex) !== NO_TERM;
  if (isFound) return undefined;
  const missing = read === 'hardState' ? 'term' : `entry ${firstIndex}`;
  const listed = files.slice(0, MAX_FILES).map(([path, bytes]) => `${path} (${bytes} synced bytes)`);
  if (files.length > MAX_FILES) listed.push(`and ${files.length - MAX_FILES} more`);
  return `\`disk.${read}\` finds no ${missing} on the disk of ${run.name(node)}, which has ${listed.join(', ')}`;
}

/** Hints at zero-based ids that were declared as one-based, which makes a vote for 0 look like no vote. */
function describeMissingOwnVote(run: WatchedRun): string | undefined {
  const { ids } = run.kit;
  const node = run.memory.nodes.findIndex(({ role, votedFor }) => role === 'candidate' && votedFor === null);
  if (ids === undefined || node < 0) return undefined;
  const name = run.name(node);
  return `${name} is a candidate, but its \`votedFor\` is not ${ids[name]}, which \`ids\` gives as its own id`;
}

/** Hints at a process that exposes its view before it has read its storage. */
function describeEmptyRestart(run: WatchedRun): string | undefined {
  const { nodes } = run.memory;
  const node = nodes.findIndex(({ firstViewInEvent }) => firstViewInEvent === run.world.eventCount);
  if (!run.hasProcesses || node < 0) return undefined;
  const { term, terms, lastIndex, commitIndex } = nodes[node]!;
  if (term > 0 && (terms.length > 0 || lastIndex > 0 || commitIndex === undefined)) return undefined;
  const hint = run.viewsLag
    ? 'it either lost its data or printed its state before loading it'
    : '`view` must return undefined until a node has read its storage';
  return `the first view of ${run.name(node)} after booting has ${term === 0 ? 'term 0' : 'no entries'} (${hint})`;
}
