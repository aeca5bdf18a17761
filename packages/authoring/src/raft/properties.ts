/** The properties that `raftKit` checks. Section (§) and figure numbers refer to the extended Raft paper. */
import type { Harm } from '@barksim/sim-core';
import type { RaftKitOptions, RaftView } from './views.ts';

/** An input that a property can depend on: a `RaftView` field or a `raftKit` option. */
export type Source = keyof RaftView | keyof RaftKitOptions;

interface PropertyDefinition {
  readonly expected: string;
  /** The view fields and options that must be provided for the property to be checked. */
  readonly needs: readonly Source[];
}

const DEFINITIONS = {
  'raft/election-safety': { expected: 'a term has at most one leader (figure 3)', needs: [] },
  'raft/leader-append-only': { expected: 'a leader never removes or replaces its entries (figure 3)', needs: ['log'] },
  'raft/log-matching': {
    expected: 'entries with the same index and term are equal, and so are all entries before them (figure 3)',
    needs: ['log'],
  },
  'raft/leader-completeness': {
    expected: 'a leader holds every entry that was committed in an earlier term (figure 3)',
    needs: ['log'],
  },
  'raft/state-machine-safety': { expected: 'all nodes commit the same entry at an index (figure 3)', needs: ['log'] },

  'raft/monotone-term': { expected: 'the term of a running node never decreases (§5.1)', needs: [] },
  'raft/later-term-adopted': {
    expected: 'a node adopts any later term that a member sends it, though it may ignore vote requests (§5.1)',
    needs: ['message'],
  },
  'raft/role-transitions': {
    expected: 'only a candidate becomes leader; it does so with a quorum, or steps down if another wins (figure 4)',
    needs: [],
  },
  'raft/follows-leader': { expected: 'a node follows only the leader of its term (§5.1)', needs: ['leader'] },
  'raft/waits-for-leader': {
    expected: 'a follower that has just heard from its leader does not start an election (§5.2)',
    needs: ['message', 'electionTimeout'],
  },
  'raft/elected-by-quorum': {
    expected: 'each leader is elected by a quorum of nodes that remember their votes (§5.2)',
    needs: [],
  },
  'raft/vote-once': { expected: 'a node keeps its vote until its term ends (§5.2)', needs: ['votedFor'] },
  'raft/votes-for-candidate': { expected: 'a node votes only for a candidate in its term (§5.2)', needs: ['votedFor'] },
  'raft/election-restriction': {
    expected: 'a node votes only for a candidate whose log is at least as up-to-date as its own (§5.4.1)',
    needs: ['votedFor', 'log'],
  },
  'raft/grants-vote': {
    expected: 'a node votes for an up-to-date candidate unless it has already voted for another one (figure 2)',
    needs: ['votedFor', 'message'],
  },

  'raft/log-terms-ordered': {
    expected: 'terms never decrease within a log, and new entries are never from a future term (figure 2)',
    needs: ['log'],
  },
  'raft/entries-from-leader': {
    expected: 'every entry originates from the leader of its term (§5.3)',
    needs: ['log'],
  },
  'raft/previous-entry': {
    expected: 'AppendEntries refers to a previous entry that the leader holds (§5.3)',
    needs: ['log', 'message'],
  },
  'raft/match-index': {
    expected: 'a match index reflects the entries that the follower has acknowledged (§5.3)',
    needs: ['log', 'matchIndex'],
  },
  'raft/index-order': {
    expected: 'compacted <= snapshot <= applied <= committed <= last index (figure 2, §7)',
    needs: ['log'],
  },
  'raft/monotone-commit': {
    expected: 'the commit index and the applied index of a running node never decrease (figure 2)',
    needs: ['log'],
  },
  'raft/commits-own-term': {
    expected: 'a leader advances its commit index only to an entry of its own term (§5.4.2, figure 8)',
    needs: ['log'],
  },
  'raft/commit-follows-leader': {
    expected: 'a follower commits only entries that a leader has committed (§5.3)',
    needs: ['log'],
  },

  'raft/committed-on-quorum': {
    expected: 'a quorum holds each committed entry, and does not lose it (§5.3)',
    needs: ['log'],
  },
  'raft/committed-entries-stay': { expected: 'a node never removes a committed entry (§5.4)', needs: ['log'] },
  'raft/durable-term': {
    expected: 'a node stores a new term before it sends any message in that term (figure 2)',
    needs: ['message'],
  },
  'raft/durable-vote': { expected: 'a node stores its vote before it sends it (figure 2)', needs: ['message'] },
  'raft/durable-ack': {
    expected: "a follower stores the leader's entries before it acknowledges them, and keeps them (figure 2)",
    needs: ['log', 'message'],
  },
  'raft/restores-disk': { expected: 'a node restarts with the term and vote on its disk (figure 2)', needs: ['disk'] },
  'raft/losses-have-cause': {
    expected: 'a node claims to have lost data only after a disk fault or a torn write',
    needs: ['hasLostData'],
  },

  'raft/recovery': {
    expected: 'after the faults, all members follow one leader and catch up on all previously committed entries',
    needs: [],
  },
} as const satisfies Record<string, PropertyDefinition>;

/** The name of a property that `raftKit` checks. See docs/reference/raft-kit.md for the definitions. */
export type RaftProperty = keyof typeof DEFINITIONS;

export const PROPERTIES: Readonly<Record<RaftProperty, PropertyDefinition>> = DEFINITIONS;
export const PROPERTY_NAMES = Object.keys(PROPERTIES) as RaftProperty[];

/** The properties that stay checkable if node states are observed late or skipped. */
export const SOUND_WITH_LAG: ReadonlySet<RaftProperty> = new Set([
  'raft/election-safety',
  'raft/leader-append-only',
  'raft/log-matching',
  'raft/leader-completeness',
  'raft/state-machine-safety',
  'raft/monotone-term',
  'raft/elected-by-quorum',
  'raft/vote-once',
  'raft/election-restriction',
  'raft/log-terms-ordered',
  'raft/index-order',
  'raft/monotone-commit',
  'raft/commits-own-term',
  'raft/committed-on-quorum',
  'raft/committed-entries-stay',
  'raft/losses-have-cause',
] as const);

/**
 * The properties whose violation causes user-visible harm. The rest are internal invariants: even a leader that is
 * missing a committed entry might be replaced before it overwrites anything.
 */
export const HARMS_OF_RAFT = {
  'raft/election-safety': 'two-leaders',
  'raft/state-machine-safety': 'disagreement',
} as const satisfies Partial<Record<RaftProperty, Harm>>;
