/** Tuning for the two search stages. See docs/internals/architecture.md for the measurements behind it. */
import type { ArchivePolicy } from './lead-archive.ts';

/** A run can branch from a lead, restart with a lead's settings, draw a new plan, or mutate a lead's plan. */
export type RunKind = 'branch' | 'restart' | 'draw' | 'mutant';

export interface Stage extends ArchivePolicy {
  /** The fraction of all events to spend on each kind of run. */
  readonly shares: Partial<Record<RunKind, number>>;
  /** Possible limits on how far before its lead a branch starts, in multiples of the scenario's timeout. */
  readonly backTimeouts: readonly number[];
  readonly timeoutsPerRound: number;
  /**
   * Number of timeouts that a branch keeps running after its faults, so the cluster can recover and clients can read.
   */
  readonly quietTimeouts: number;
  /** Possible event limits for a branch. Most branches are cut short, but data damage tends to show up early. */
  readonly branchEvents: readonly number[];
}

/** Building a world takes about as long as this many events. */
const SETUP_EVENTS = 600;

/** The first stage favors cheap leads in small clusters, where harm usually shows up soonest. */
export const NARROW: Stage = {
  shares: { branch: 0.35, restart: 0.25, draw: 0.4 },
  backTimeouts: [0, 0, 0, 0.1, 1, 4],
  timeoutsPerRound: 2,
  quietTimeouts: 4,
  branchEvents: [500, 500, 800, 800, 1_500, 1_500, 6_000],
  leadsPerRule: 16,
  leadsPerFamily: Infinity,
  costOf({ eventIndex, eventsPerSecond, serverCount, tries, family }) {
    const events = SETUP_EVENTS + eventIndex + eventsPerSecond;
    return events * (1 + Math.abs(serverCount - 3)) * (3 + tries) * (20 + family.tries);
  },
};

/**
 * The second stage briefly tries many different plans, including ones with busy clients and larger clusters. If the
 * first stage found no harm, its settings probably ruled it out, for example because no client reads.
 */
export const WIDE: Stage = {
  shares: { branch: 0.35, restart: 0.13, draw: 0.1, mutant: 0.42 },
  backTimeouts: [0, 0, 0, 0, 0.1, 1],
  timeoutsPerRound: 1,
  quietTimeouts: 2,
  branchEvents: [300, 500, 800, 1_500],
  leadsPerRule: 32,
  leadsPerFamily: 4,
  costOf: ({ eventIndex, serverCount, tries, family }) =>
    (1_500 + eventIndex) * difficultyOf(serverCount) * (3 + tries) * (10 + family.tries) ** 2,
};

/**
 * Rates how hard a cluster is to break. Large clusters need more faults, and below three servers there is only one
 * majority.
 */
export function difficultyOf(serverCount: number): number {
  return serverCount < 3 ? 12 : serverCount;
}
