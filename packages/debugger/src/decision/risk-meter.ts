/** Measures how likely a violation is after an event. */
import { MILLISECOND, SECOND, titleOf, type Micros, type ReportedViolation, type Timeline } from '@barksim/sim-core';

export interface RiskPoint {
  readonly event: number;
  /** The share of forks that violate the property, from 0 to 1. */
  readonly risk: number;
}

const FORKS = 30;
/** Number of forks with the same result after which the others are skipped. */
const CLEAR_RESULT = 12;

export interface DecisionProgress {
  readonly forks: number;
  /** Number of events of all forks. */
  readonly events: number;
}

export class RiskMeter {
  readonly #timeline: Timeline;
  readonly #violation: ReportedViolation;
  /** By event. */
  readonly #counts = new Map<number, { forks: number; violations: number }>();
  #progress: DecisionProgress = { forks: 0, events: 0 };

  constructor(timeline: Timeline, violation: ReportedViolation) {
    this.#timeline = timeline;
    this.#violation = violation;
    this.#counts.set(violation.eventIndex, { forks: 1, violations: 1 });
  }

  /** The measured events, in order. */
  get points(): RiskPoint[] {
    return [...this.#counts.keys()].sort((a, b) => a - b).map((event) => ({ event, risk: this.riskAt(event) }));
  }

  riskAt(event: number): number {
    const { forks, violations } = this.#counts.get(event)!;
    return violations / forks;
  }

  /** Runs `FORKS` forks of an event, or fewer if the result is clear. */
  *estimate(event: number): Generator<DecisionProgress, void> {
    for (const progress of this.measure(event, FORKS)) {
      yield progress;
      const { forks, violations } = this.#counts.get(event)!;
      if (forks >= CLEAR_RESULT && (violations === 0 || violations === forks)) return;
    }
  }

  /** Runs forks of an event until it has `forks` of them. */
  *measure(event: number, forks: number): Generator<DecisionProgress, void> {
    const { eventIndex, atMicros } = this.#violation;
    const counts = this.#counts.get(event) ?? { forks: 0, violations: 0 };
    if (event === eventIndex || counts.forks >= forks) return;
    this.#counts.set(event, counts);
    const point = this.#timeline.forkAt(event);
    const deviation = maxDeviation(atMicros - point.atMicros);
    while (counts.forks < forks) {
      const { violation, events } = point.run(`fork ${counts.forks}`, atMicros + deviation);
      const isSame = violation !== null && titleOf(violation) === titleOf(this.#violation);
      if (isSame && violation.atMicros >= atMicros - deviation) counts.violations += 1;
      counts.forks += 1;
      this.#progress = { forks: this.#progress.forks + 1, events: this.#progress.events + events };
      yield this.#progress;
    }
  }
}

/**
 * Returns how much earlier or later the violation of a fork may occur. Another violation of the same property does not
 * count, such as one in the next election.
 */
function maxDeviation(distance: Micros): Micros {
  return Math.max(300 * MILLISECOND, Math.min(SECOND, Math.floor(distance / 2)));
}
