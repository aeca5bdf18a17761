/** Formats Raft log entries, nodes and messages for failure reports. */
import type { KitOptions, RaftMessageView, RaftView } from '../views.ts';

export function firstIndexOf({ firstIndex = 1 }: RaftView): number {
  return firstIndex;
}

export function lastIndexOf({ firstIndex = 1, log = [] }: RaftView): number {
  return firstIndex + log.length - 1;
}

export function termAt(
  { termOf = (entry) => entry.term }: KitOptions,
  view: RaftView,
  index: number,
): number | undefined {
  const entry = view.log?.[index - firstIndexOf(view)];
  return entry === undefined || entry === null ? undefined : termOf(entry);
}

/** Returns text such as `entry 7 of term 2`, or `entries 5 to 7, the last of term 2`. */
export function describeEntries(kit: KitOptions, view: RaftView, from: number, to: number): string {
  const term = termAt(kit, view, to);
  if (term === undefined) return from === to ? `entry ${to}` : `entries ${from} to ${to}`;
  if (from === to) return `entry ${to} of term ${term}`;
  return `entries ${from} to ${to}${termAt(kit, view, from) === term ? '' : ', the last'} of term ${term}`;
}

export function describeLog(kit: KitOptions, view: RaftView): string {
  const last = lastIndexOf(view);
  return last <= 0 && view.log?.length === 0 ? 'an empty log' : `a log up to ${describeEntries(kit, view, last, last)}`;
}

export function nameRole({ story }: KitOptions, { role }: RaftView): string {
  return story?.role?.(role) ?? role;
}

export function describeNode(kit: KitOptions, view: RaftView): string {
  const role = `${nameRole(kit, view)} of term ${view.term}`;
  return view.log === undefined ? role : `${role}, with ${describeLog(kit, view)} and commit index ${view.commitIndex}`;
}

export function describeMessage(view: RaftMessageView, type: string): string {
  const forTerm = `for term ${view.term}`;
  switch (view.type) {
    case 'request-vote':
      return `vote request ${forTerm}`;
    case 'vote':
      return `${view.granted ? 'vote' : 'refused vote'} ${forTerm}`;
    case 'append-entries':
      return `AppendEntries ${forTerm} after entry ${view.prevLogIndex}`;
    case 'append-reply':
      if (view.success && view.matchIndex === null) return `ack ${forTerm}`;
      return view.success ? `ack ${forTerm} up to entry ${view.matchIndex}` : `rejection ${forTerm}`;
    default:
      return `${type} ${forTerm}`;
  }
}
