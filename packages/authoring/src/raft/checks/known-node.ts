/** Tracks each Raft node's last observed state, and the votes and acknowledgments that it has sent. */
import { NOBODY, type Members } from '../quorums.ts';
import { NO_TERM } from '../view-reader.ts';
import type { RaftView } from '../views.ts';

export interface KnownNode {
  /** Whether this record is current. After a boot or an interrupted handler, it's stale until the state is reread. */
  isKnown: boolean;
  bootInEvent: number;
  /** The first event since the node's last boot in which its Raft state could be read. */
  firstViewInEvent: number;
  term: number;
  role: RaftView['role'];
  /** `votedFor` and `leader` hold the raw values returned by the `view` option. */
  votedFor: RaftView['votedFor'];
  leader: RaftView['leader'];
  /** `votedFor` as a position in the group. */
  vote: number;
  firstIndex: number;
  lastIndex: number;
  lastEntry: unknown;
  /** The terms of the entries from `firstIndex` on. */
  terms: number[];
  commitIndex: number | undefined;
  lastApplied: number | undefined;
  members: Members;
  /** For a leader, the match indexes as they were last checked. */
  matchIndex: number[];
  hasLostData: boolean;
  hasEverLostData: boolean;
  /** The `[from, to]` pairs where the term rose by more than 1. The node may have been a candidate in between. */
  termJumps: [number, number][];
  /** For a candidate, a bit set of nodes whose votes it has received. */
  receivedVotes: number;
  /** When the node last received AppendEntries for its current term, by its own clock. Undefined after a boot. */
  heardAtMicros: number | undefined;

  /** The latest term that the node must have on disk, given the messages it has sent, and its vote in that term. */
  sentTerm: number;
  sentVote: number;
  /** The latest term in which the node acknowledged entries, and the highest index it acknowledged in that term. */
  ackedTerm: number;
  ackedIndex: number;
  /** The latest term in which the node accepted an AppendEntries without saying up to which index. */
  vagueAckTerm: number;
  /** Like `ackedIndex`, but reset by data loss, and lowered when entries are removed in a later term. */
  promisedIndex: number;
  /** The last index that the node committed as leader while its own disk held the entry. */
  ownCommitIndex: number;
  /** The event in which the node last sent an ack, and the value of `promisedIndex` before that event. */
  ackedInEvent: number;
  promisedBeforeEvent: number;
}

export function newKnownNode(members: Members): KnownNode {
  return {
    isKnown: false,
    bootInEvent: 0,
    firstViewInEvent: -1,
    term: 0,
    role: 'follower',
    votedFor: undefined,
    leader: undefined,
    vote: NOBODY,
    firstIndex: 1,
    lastIndex: 0,
    lastEntry: undefined,
    terms: [],
    commitIndex: undefined,
    lastApplied: undefined,
    members,
    matchIndex: [],
    hasLostData: false,
    hasEverLostData: false,
    termJumps: [],
    receivedVotes: 0,
    heardAtMicros: undefined,
    sentTerm: 0,
    sentVote: NOBODY,
    ackedTerm: 0,
    ackedIndex: -1,
    vagueAckTerm: -1,
    promisedIndex: -1,
    ownCommitIndex: -1,
    ackedInEvent: 0,
    promisedBeforeEvent: -1,
  };
}

/** Returns an entry's term, or `NO_TERM` if the index is outside the node's observed log. */
export function termAt({ terms, firstIndex, lastIndex }: KnownNode, index: number): number {
  return index >= firstIndex && index <= lastIndex ? terms[index - firstIndex]! : NO_TERM;
}

/** Whether the node holds the entry. Entries before `firstIndex` are assumed to be in its snapshot. */
export function holds(node: KnownNode, index: number, term: number): boolean {
  return index < node.firstIndex || termAt(node, index) === term;
}

export function isCampaigning({ role }: KnownNode): boolean {
  return role === 'candidate' || role === 'pre-candidate';
}

export function leads(node: KnownNode, term: number): boolean {
  return node.isKnown && node.role === 'leader' && node.term === term;
}

/** Returns text such as `its log ends at entry 4`. */
export function describeEntryAt(node: KnownNode, index: number): string {
  return index > node.lastIndex
    ? `its log ends at entry ${node.lastIndex}`
    : `its entry ${index} has term ${termAt(node, index)}`;
}
