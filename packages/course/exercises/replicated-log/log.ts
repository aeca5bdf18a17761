/** How the logs of five nodes become the same (Ongaro and Ousterhout, 2014, section 5.3). `raft.ts` calls these functions. */

export interface Entry {
  /** The term of the leader that has added the entry. */
  term: number;
  command: string;
}

/** A part of the leader's log: the entries after the first `before` ones. */
export interface Part {
  before: number;
  /** The term of the entry before this part, or 0. */
  termBefore: number;
  entries: Entry[];
}

/** The leader's knowledge of a follower's log. */
export interface Follower {
  /** The number of entries that are the same as the leader's, for certain. */
  known: number;
  /** The number of entries that may be the same. The leader sends the entries after these. */
  guess: number;
}

/** Returns the term of entry number `length`. The first entry is number 1. */
export function termAt(log: Entry[], length: number): number {
  return log[length - 1]?.term ?? 0;
}

export function partAfter(log: Entry[], before: number): Part {
  return { before, termBefore: termAt(log, before), entries: log.slice(before) };
}

/** A voter asks: may I vote for a candidate whose log has `length` entries, the last one of term `lastTerm`? */
export function mayVoteFor(log: Entry[], length: number, lastTerm: number): boolean {
  // HOLE 1: the new leader overwrites the logs of all others. Which log must not win?
  //| return true;
  const ownLastTerm = termAt(log, log.length);
  return lastTerm > ownLastTerm || (lastTerm === ownLastTerm && length >= log.length);
  // END 1
}

/** A follower gets a part of the leader's log. Returns false if the log before this part is not the same. */
export function store(log: Entry[], { before, termBefore, entries }: Part): boolean {
  // HOLE 2: how does the follower know that everything before this part is the same?
  if (before > log.length || termAt(log, before) !== termBefore) return false;
  // END 2
  for (const [at, entry] of entries.entries()) {
    // HOLE 3: the follower may have this entry already, or another one in its place. Messages can arrive late.
    //| log.splice(before + at, Infinity, entry);
    if (termAt(log, before + at + 1) === entry.term) continue;
    log.splice(before + at, Infinity, entry);
    // END 3
  }
  return true;
}

/**
 * The leader hears from a follower. `isSame`: the first `length` entries of both are the same. Otherwise, at most these can
 * be the same.
 */
export function learn(follower: Follower, isSame: boolean, length: number): void {
  // HOLE 4: what does the leader know for certain now? Where does it start to send the next time?
  if (isSame) follower.known = Math.max(follower.known, length);
  follower.guess = Math.max(follower.known, length);
  // END 4
}
