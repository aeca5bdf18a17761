/** Log replication (Ongaro and Ousterhout, 2014, section 5.3). `raft.ts` calls these functions. */

export interface Entry {
  /** The term in which a leader added the entry. */
  term: number;
  command: string;
}

/** Part of the leader's log, starting after entry number `before`. */
export interface Part {
  before: number;
  /** The term of the entry before this part, or 0. */
  termBefore: number;
  entries: Entry[];
}

/** The leader's view of a follower's log. */
export interface Follower {
  /** The number of entries that are known to match the leader's. */
  known: number;
  /** The number of entries that might match. The leader sends everything after them. */
  guess: number;
}

/** Returns the term of entry number `length`. The first entry is number 1. */
export function termAt(log: Entry[], length: number): number {
  return log[length - 1]?.term ?? 0;
}

export function partAfter(log: Entry[], before: number): Part {
  return { before, termBefore: termAt(log, before), entries: log.slice(before) };
}

/** Whether a node with this `log` may vote for a candidate whose log has `length` entries and ends in `lastTerm`. */
export function mayVoteFor(log: Entry[], length: number, lastTerm: number): boolean {
  // HOLE 1: the new leader will overwrite everyone else's log. Which candidates must not win?
  //| return true;
  const ownLastTerm = termAt(log, log.length);
  return lastTerm > ownLastTerm || (lastTerm === ownLastTerm && length >= log.length);
  // END 1
}

/** Stores part of the leader's log on a follower. Returns false if the logs differ before that part. */
export function store(log: Entry[], { before, termBefore, entries }: Part): boolean {
  // HOLE 2: how can the follower tell that everything before this part matches?
  if (before > log.length || termAt(log, before) !== termBefore) return false;
  // END 2
  for (const [at, entry] of entries.entries()) {
    // HOLE 3: the follower may already have this entry, or a different one in its place. Messages can arrive late.
    //| log.splice(before + at, Infinity, entry);
    if (termAt(log, before + at + 1) === entry.term) continue;
    log.splice(before + at, Infinity, entry);
    // END 3
  }
  return true;
}

/**
 * Handles a follower's reply on the leader. If `isSame`, the first `length` entries of both logs match. Otherwise, the
 * follower suggests trying `length` next.
 */
export function learn(follower: Follower, isSame: boolean, length: number): void {
  // HOLE 4: what does the leader now know for certain? Where should its next message start?
  if (isSame) follower.known = Math.max(follower.known, length);
  follower.guess = Math.max(follower.known, length);
  // END 4
}
