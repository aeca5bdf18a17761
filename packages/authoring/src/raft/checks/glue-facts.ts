/**
 * A mistake in the `disk`, `ids` or `view` option can look exactly like a Raft bug. These hints are appended to a
 * violation to help the reader tell the two apart. They never change a verdict.
 */
import type { RaftProperty } from '../properties.ts';
import { NO_TERM } from '../view-reader.ts';
import type { WatchedRun } from './watched-run.ts';

const MAX_FILES = 6;

/** For each property that inspects disks, the callback in `raftKit`'s `disk` option that it uses. */
const DISK_READERS: Partial<Record<RaftProperty, 'hardState' | 'termAt'>> = {
  'raft/durable-term': 'hardState',
  'raft/durable-vote': 'hardState',
  'raft/elected-by-quorum': 'hardState',
  'raft/durable-ack': 'termAt',
  'raft/committed-on-quorum': 'termAt',
};

/** Returns signs that a violation is really caused by wrong `raftKit` options. `node` is the first node involved. */
export function listGlueFacts(run: WatchedRun, property: RaftProperty, node: number): string[] {
  const facts = [describeUnreadDisk(run, property, node), describeMissingOwnVote(run), describeEmptyRestart(run)];
  return facts.filter((fact) => fact !== undefined);
}

/** Returns a hint if the disk has data but the `disk` option finds none, which suggests a wrong path or format. */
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

/** Returns a hint if a candidate seems not to have voted. This happens if `ids` declares 0-based ids as 1-based. */
function describeMissingOwnVote(run: WatchedRun): string | undefined {
  const { ids } = run.kit;
  const node = run.memory.nodes.findIndex(({ role, votedFor }) => role === 'candidate' && votedFor === null);
  if (ids === undefined || node < 0) return undefined;
  const name = run.name(node);
  return `${name} is a candidate, but its \`votedFor\` is not ${ids[name]}, which \`ids\` gives as its own id`;
}

/** Returns a hint if a process's Raft state is empty right after boot. It may just not have read its storage yet. */
function describeEmptyRestart(run: WatchedRun): string | undefined {
  const { nodes } = run.memory;
  const node = nodes.findIndex(({ firstViewInEvent }) => firstViewInEvent === run.world.eventCount);
  if (!run.hasProcesses || node < 0) return undefined;
  const { term, terms, lastIndex, commitIndex } = nodes[node]!;
  if (term > 0 && (terms.length > 0 || lastIndex > 0 || commitIndex === undefined)) return undefined;
  const hint = run.viewsArePrinted
    ? 'it either lost its data or printed its state before reading its storage'
    : '`view` must return undefined until a node has read its storage';
  return `the first view of ${run.name(node)} after booting has ${term === 0 ? 'term 0' : 'no entries'} (${hint})`;
}
