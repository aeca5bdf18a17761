/** The settings of the search's two stages. docs/internals/architecture.md has the measurements behind them. */
import type { ArchivePolicy } from './lead-archive.ts';

/** A run is a branch, starts over with a lead's settings, has a newly drawn plan, or has a mutant of a lead's plan. */
export type Sort = 'branch' | 'restart' | 'draw' | 'mutant';

export interface Stage extends ArchivePolicy {
  /** How the events are shared. */
  readonly shares: Partial<Record<Sort, number>>;
  /** Possible limits, in timeouts, on how long before its lead a branch starts. */
  readonly backTimeouts: readonly number[];
  readonly timeoutsPerRound: number;
  /** After its faults, a branch goes on for this many timeouts, so that the cluster recovers and clients read. */
  readonly quietTimeouts: number;
  /** Most branches end sooner, after one of these numbers of events. Harm to the servers' data shows early. */
  readonly branchEvents: readonly number[];
}

/** Building a world takes about as long as this many events. */
const SETUP_EVENTS = 600;

/** The search starts with cheap leads in small clusters, where most harm shows soonest. */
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
 * If those leads do no harm, their settings probably rule it out, for example because no client reads. So the search
 * tries many families briefly, including those with busy clients and larger clusters.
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

/** A larger cluster needs more faults for harm. One with fewer than three servers has no two majorities that differ. */
export function difficultyOf(serverCount: number): number {
  return serverCount < 3 ? 12 : serverCount;
}
