/**
 * Tuning for the two stages of the search that tries to turn an invariant violation into a user-visible failure. See
 * docs/internals/architecture.md for the measurements behind it.
 */
import type { ArchivePolicy } from './lead-archive.ts';

/** The search can branch from an earlier run, restart with its settings, generate a new plan, or mutate an old one. */
export type RunKind = 'branch' | 'restart' | 'draw' | 'mutant';

export interface Stage extends ArchivePolicy {
  /** How the search divides its budget, measured in simulated events, among the kinds of run. */
  readonly shares: Partial<Record<RunKind, number>>;
  /**
   * How long before the violation a new run may diverge from the original, in multiples of `RoundScope.timeoutMicros`.
   * One entry is picked at random.
   */
  readonly backTimeouts: readonly number[];
  readonly timeoutsPerRound: number;
  /** Time for the cluster to recover after the added faults end, in multiples of `RoundScope.timeoutMicros`. */
  readonly quietTimeouts: number;
  /**
   * How many events a run may simulate after it diverges from the original. One entry is picked at random. Most are
   * low, because data loss tends to show up early.
   */
  readonly branchEvents: readonly number[];
}

/** Setting up a run takes about as long as simulating this many events. */
const SETUP_EVENTS = 600;

/** The search's first stage favors short runs in small clusters, where user-visible failures show up soonest. */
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
 * The search's second stage briefly tries many different plans, including busy clients and larger clusters. The first
 * stage's settings can hide data loss, for example if no client ever reads the data back.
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
 * Rates how hard it is to make a cluster lose data. Large clusters need more faults. One or two servers are rated
 * hardest, because every majority includes all of them.
 */
export function difficultyOf(serverCount: number): number {
  return serverCount < 3 ? 12 : serverCount;
}
