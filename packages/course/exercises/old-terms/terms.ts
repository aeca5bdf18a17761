/** Two decisions about entries from earlier terms (Ongaro and Ousterhout, 2014, sections 5.3 and 5.4.2). */
import { termAt, type Entry } from './log.ts';

/**
 * Returns how many entries the leader of `term` can consider committed. For each node, including the leader, `lengths`
 * holds the number of entries that are known to match the leader's log.
 */
export function committedLength(log: Entry[], term: number, lengths: number[]): number {
  // The median is the longest length that a majority has reached.
  const length = lengths.toSorted((a, b) => b - a)[Math.floor(lengths.length / 2)]!;
  // HOLE 1: a majority has these entries. Can a later leader still remove them?
  //| return length;
  return termAt(log, length) === term ? length : 0;
  // END 1
}

/**
 * Called when a follower's entry number `before` is missing or differs from the leader's. Returns how many entries
 * might still match. The leader tries that length next.
 */
export function lengthToTry(log: Entry[], before: number): number {
  // HOLE 2: this finds the right position eventually, but takes one message per wrong entry.
  //| return Math.min(before - 1, log.length);
  let length = Math.min(before - 1, log.length);
  while (length > 0 && termAt(log, length) === termAt(log, before)) length -= 1;
  return length;
  // END 2
}
