/** Two decisions about entries of earlier terms (Ongaro and Ousterhout, 2014, sections 5.3 and 5.4.2). */
import { termAt, type Entry } from './log.ts';

/**
 * The leader of `term` asks: how many entries of my log are committed? `lengths` has the number of entries that are surely
 * the same on each node, its own included.
 */
export function committedLength(log: Entry[], term: number, lengths: number[]): number {
  // The length that a majority has: the middle one.
  const length = lengths.toSorted((a, b) => b - a)[Math.floor(lengths.length / 2)]!;
  // HOLE 1: a majority has these entries. Can a later leader still remove them?
  //| return length;
  return termAt(log, length) === term ? length : 0;
  // END 1
}

/**
 * A follower has another entry number `before` than the leader, or none. How many of its entries can be the same? The
 * leader tries that number next.
 */
export function lengthToTry(log: Entry[], before: number): number {
  // HOLE 2: this finds the place in the end, but it needs one message for each wrong entry.
  //| return Math.min(before - 1, log.length);
  let length = Math.min(before - 1, log.length);
  while (length > 0 && termAt(log, length) === termAt(log, before)) length -= 1;
  return length;
  // END 2
}
