/** Looks up entries in the in-memory log by index. */
import type { LogEntry } from './messages.ts';
import type { RaftState } from './state.ts';

/** The term reported for an index that has been compacted or is past the end of the log. */
export const NO_TERM = -1;

type LogState = Pick<RaftState, 'log' | 'baseIndex' | 'baseTerm'>;

export function lastLogIndex(state: LogState): number {
  return state.baseIndex + state.log.length;
}

export function lastLogTerm(state: LogState): number {
  const length = state.log.length;
  return length === 0 ? state.baseTerm : state.log[length - 1]!.term;
}

/** Returns the term of the entry at `index`, or `NO_TERM`. */
export function termAt(state: LogState, index: number): number {
  const position = index - state.baseIndex - 1;
  if (position === -1) return state.baseTerm;
  return position >= 0 && position < state.log.length ? state.log[position]!.term : NO_TERM;
}

/** Returns the entry at `index`, which must be in the log. */
export function entryAt(state: RaftState, index: number): LogEntry {
  return state.log[index - state.baseIndex - 1]!;
}
