/**
 * Checks changes to logs (figure 3; §5.3, §5.4).
 *
 * To find the new entries, we scan a log backward until an index has the same term as at the previous check. Each new
 * entry is compared with the first one seen on any node with that index and term: the two must be equal, and their
 * predecessors must have the same term. Log Matching follows by induction.
 */
import { addEntry, committedAt, findEntry, type KnownEntry } from './entry-table.ts';
import { termAt, type KnownNode } from './known-node.ts';
import { NOBODY } from '../quorums.ts';
import { isSameData } from '../same-data.ts';
import { NO_TERM, show } from '../view-reader.ts';
import type { RaftView } from '../views.ts';
import type { WatchedRun } from './watched-run.ts';

/** The empty log used when the `view` option doesn't return one. */
export const NO_LOG: readonly unknown[] = [];

/**
 * Whether the log still contains all the entries seen at the previous check. A truncated log can grow back to the same
 * length, so this also compares the last entry.
 */
export function continuesLog(known: KnownNode, log: readonly unknown[], firstIndex: number): boolean {
  const { length } = known.terms;
  return (
    firstIndex === known.firstIndex && log?.length >= length && (length === 0 || log[length - 1] === known.lastEntry)
  );
}

/** The node's state before the event. */
interface Before {
  readonly term: number;
  /** Whether the node remained this term's leader throughout the event. */
  readonly keepsLead: boolean;
}

/**
 * Checks and records a changed log, and returns whether it was truncated. The caller must already have recorded the
 * node's term and role.
 */
export function followLog(run: WatchedRun, node: number, view: RaftView, before: Before): boolean {
  const known = run.memory.nodes[node]!;
  const { log = NO_LOG, firstIndex: first = 1 } = view;
  const last = first + log.length - 1;
  let changed = first;
  let isTruncated = false;
  if (known.isKnown) {
    changed = Math.min(known.lastIndex, last) + 1;
    const floor = Math.max(first, known.firstIndex);
    // Usually the previous last entry is still there.
    if (changed <= known.lastIndex || changed <= floor || log[changed - 1 - first] !== known.lastEntry) {
      while (changed > floor && termAt(known, changed - 1) !== run.reader.termOf(node, log[changed - 1 - first]))
        changed -= 1;
      isTruncated = changed <= known.lastIndex;
      if (isTruncated) checkTruncation(run, node, changed, before);
      // Another entry of the same term may have replaced this one.
      changed -= 1;
    }
    if (changed < first || first < known.firstIndex) changed = first;
  }
  const { terms } = known;
  if (changed > first && first > known.firstIndex) terms.splice(0, first - known.firstIndex);
  if (terms.length !== changed - first) terms.length = changed - first;
  const hasSkipped = first > (known.isKnown ? Math.max(known.firstIndex, (known.commitIndex ?? 0) + 1) : 0);
  known.firstIndex = first;
  known.lastIndex = last;
  known.lastEntry = log.length === 0 ? undefined : log[log.length - 1];
  followNewEntries(run, node, known, log);
  // A snapshot replaced the start of the log, so the rest must follow on from the committed entries (§7).
  const base = hasSkipped && last >= first ? committedAt(run.memory.entries, first - 1) : undefined;
  if (base !== undefined && run.memory.shown.has('snapshotIndex')) checkEntry(run, node, first, log[0], base.term);
  return isTruncated;
}

export function followNewEntries(run: WatchedRun, node: number, known: KnownNode, log: readonly unknown[]): void {
  const { terms, firstIndex } = known;
  for (let at = terms.length; at < log.length; at += 1) {
    known.lastIndex = firstIndex + log.length - 1;
    known.lastEntry = log[at];
    terms[at] = checkEntry(run, node, firstIndex + at, known.lastEntry, at === 0 ? NO_TERM : terms[at - 1]!);
  }
}

/** Checks that the node was allowed to remove the entries starting at `from`. Call it before recording the new log. */
function checkTruncation(run: WatchedRun, node: number, from: number, before: Before): void {
  const { nodes, entries } = run.memory;
  const known = nodes[node]!;
  const removal = `${run.name(node)} removes or replaces entry ${from}`;
  if (before.keepsLead)
    run.violation('raft/leader-append-only', `${removal} while it leads term ${known.term}`, [node]);
  const committed = committedAt(entries, from);
  // A leader from a term before the commit may legitimately overwrite the entry (figure 8). A process can remove the
  // entry and then move to a later term within one event, or between two lagging views, so use its earlier term.
  const term = run.hasProcesses || run.viewsLag ? before.term : known.term;
  if (committed?.term === termAt(known, from) && committed.committedInTerm <= term) {
    const seen = `${removal} of term ${committed.term}, which ${run.name(committed.committedBy)} has committed`;
    run.violation('raft/committed-entries-stay', seen, [node], committed.committedInEvent, run.entry(from, node));
  }
  // An ack sent during this event may have come after the removal.
  const promised = known.ackedInEvent === run.world.eventCount ? known.promisedBeforeEvent : known.promisedIndex;
  if (known.ackedTerm === known.term && from <= promised) {
    const seen = `${removal}, although it acknowledged entry ${promised} in its current term, ${known.term}`;
    run.violation('raft/durable-ack', seen, [node]);
  }
  // Lower the promised index, because a crash could return the node to its ack's term with the entries still removed.
  if (known.term > known.ackedTerm) known.promisedIndex = Math.min(known.promisedIndex, from - 1);
}

/** Checks an entry against any seen earlier with the same index and term, and records it if new. Returns its term. */
function checkEntry(run: WatchedRun, node: number, index: number, entry: unknown, termBefore: number): number {
  const { nodes, entries } = run.memory;
  const known = nodes[node]!;
  const term = run.reader.termOf(node, entry);
  if (term === NO_TERM) {
    reportHole(run, node, index);
    return term;
  }
  // A node can crash between storing entries and storing their term, so it may boot with entries from a later term.
  if (term < termBefore || (term > known.term && known.isKnown)) reportOrder(run, node, index, term, termBefore);
  const same = findEntry(entries, index, term);
  if (same !== undefined) {
    if (same.entry !== entry || same.termBefore !== termBefore) compareEntry(run, node, index, same, entry, termBefore);
  } else if (index >= entries.first) {
    if (known.role !== 'leader' || known.term !== term) checkOrigin(run, node, index, term);
    addEntry(entries, index, {
      term,
      entry,
      termBefore,
      holder: node,
      next: undefined,
      committedBy: NOBODY,
      committedInTerm: 0,
      committedInEvent: 0,
    });
  }
  return term;
}

function reportHole(run: WatchedRun, node: number, index: number): void {
  const { lastIndex } = run.memory.nodes[node]!;
  const seen = `${run.name(node)}'s log ends at entry ${lastIndex}, but has no entry ${index}`;
  run.violation('raft/log-matching', seen, [node]);
}

function reportOrder(run: WatchedRun, node: number, index: number, term: number, termBefore: number): void {
  const context = term < termBefore ? `after one of term ${termBefore}` : `in term ${run.memory.nodes[node]!.term}`;
  run.violation('raft/log-terms-ordered', `${run.name(node)} has entry ${index} of term ${term} ${context}`, [node]);
}

function compareEntry(run: WatchedRun, node: number, index: number, same: KnownEntry, entry: unknown, before: number) {
  if (same.termBefore === NO_TERM) same.termBefore = before;
  const isSamePast = before === NO_TERM || before === same.termBefore;
  if (isSamePast && hasSameContent(run, same.entry, entry)) return;
  const [own, other] = isSamePast
    ? [`is ${show(run.reader.contentOf(entry))}`, show(run.reader.contentOf(same.entry))]
    : [`follows an entry of term ${before}`, `one of term ${same.termBefore}`];
  const difference = `${own} at ${run.name(node)}, and ${other} at ${run.name(same.holder)}`;
  const seen = `entry ${index} of term ${same.term} ${difference}`;
  run.violation('raft/log-matching', seen, [node, same.holder], 0, run.entry(isSamePast ? index : index - 1));
}

export function hasSameContent({ reader }: WatchedRun, one: unknown, other: unknown): boolean {
  return one === other || isSameData(reader.contentOf(one), reader.contentOf(other));
}

function mayShowLater(leader: KnownNode, index: number, term: number): boolean {
  return index > leader.lastIndex || leader.term > term;
}

/** Checks an entry that first appears on a node that isn't currently leading the entry's term. */
function checkOrigin(run: WatchedRun, node: number, index: number, term: number): void {
  const { ledTerm, unseenTerm } = run.memory;
  const { leader, unseenLeaders } = run.knownTerm(term);
  if (leader === NOBODY && unseenLeaders !== 0) return;
  // A process can send an entry while still storing it, and only add it to its view afterward.
  if (leader !== NOBODY && run.hasProcesses && mayShowLater(run.memory.nodes[leader]!, index, term)) return;
  // Some implementations start with entries, such as their first configuration.
  if (ledTerm < 0 || term <= unseenTerm || leader === node) return;
  // The leader's view may start after this entry.
  if (leader !== NOBODY && index < run.memory.nodes[leader]!.firstIndex) return;
  const reason = leader === NOBODY ? 'that term has no leader' : `its leader ${run.name(leader)} never had it`;
  const seen = `${run.name(node)} has entry ${index} of term ${term}, but ${reason}`;
  run.violation('raft/entries-from-leader', seen, [node, leader]);
}
