/** Walks backward from a violation through its causes and keeps the nearest ones. */
import { callOf, type Fact, type StepFact, type Trail } from '../facts/facts.ts';
import { groupRepeats } from '../facts/repeats.ts';
import type { Causes } from './causes.ts';

/** How far back to search from the violation. Going from an effect to its cause typically adds 1 to the distance. */
const MAX_DISTANCE = 4;
const MAX_VISITS = 3_000;
/** Distances are rounded to multiples of `1 / RESOLUTION`. */
const RESOLUTION = 12;
/**
 * Logarithm bases for the two penalties that rank an event lower as a cause. Each adds 1 to the event's distance:
 *
 * - `count`: for every 16-fold increase in the number of similar events in the run.
 * - `gap`: for every 4-fold increase in the number of events between it and `Position.origin`.
 */
const FACTOR = { count: 16, gap: 4 };
/** A cause ranks lower the further it is from `Position.origin`. Within this many events, the penalty is small. */
const MIN_GAP = 50;
/** The ranking penalty for a fault that was active during an event but isn't known to have affected it. */
const OVERLAP_DISTANCE = 3;

/** A point on a path that leads back from the violation. */
interface Position {
  readonly distance: number;
  /** Index of the event where the path starts: the violation, or a change to a value that the violation mentions. */
  readonly origin: number;
}

/** Records how the backward search reached a cause, and how far that cause is from the violation. */
interface Visit {
  readonly distance: number;
  /** Each `Trail` (the possible causes of one effect) that led here, nearest to the violation first. */
  readonly trails: Trail[];
}

export class Chain {
  /** The causes selected for the story, nearest to the violation first. */
  readonly facts = new Set<Fact>();
  /** Every cause that the search reached, whether or not it was selected, nearest to the violation first. */
  readonly visits = new Map<Fact, Visit>();
  readonly #causes: Causes;
  readonly #repeats: ReadonlyMap<Fact, readonly Fact[]>;
  /** Pending tasks, bucketed by distance. */
  readonly #queue: (() => void)[][] = [];
  /** How many routine events of each kind have been queued. Later ones rank lower, to keep the story varied. */
  readonly #offerCounts = new Map<StepFact['alike'], number>();

  constructor(causes: Causes) {
    this.#causes = causes;
    this.#repeats = groupRepeats(causes.facts.filter(mayBePolling));
  }

  /** Selects `fact` along with its context, such as related faults. Returns the context that wasn't yet selected. */
  add(fact: Fact): Fact[] {
    const parts = this.#causes.partsOf(fact).filter((part) => !this.facts.has(part));
    for (const each of [fact, ...parts]) if (!this.#causes.isSilent(each)) this.facts.add(each);
    return parts;
  }

  /** Adds causes in order of distance until `isFull` returns true. `origin` is the violation's event index. */
  walkBack(starts: readonly Trail[], origin: number, isFull: () => boolean): void {
    for (const trail of starts) this.#follow(trail, { distance: 0, origin }, trail.distance ?? 0);
    for (const tasks of this.#queue) {
      for (const task of tasks ?? []) {
        const { size } = this.facts;
        task();
        if (this.facts.size > size && isFull()) return;
      }
    }
  }

  #at(distance: number, task: () => void): void {
    (this.#queue[Math.round(distance * RESOLUTION)] ??= []).push(task);
  }

  #follow(trail: Trail, from: Position, length = trail.distance ?? 1): void {
    const distance = from.distance + length;
    if (distance >= MAX_DISTANCE || trail.facts.length === 0) return;
    this.#at(distance, () => this.#visit(trail, { distance, origin: trail.origin ?? from.origin }));
  }

  #followCauses(fact: Fact, from: Position): void {
    for (const trail of this.#causes.of(fact)) this.#follow(trail, from);
  }

  #visit(trail: Trail, position: Position): void {
    const { facts } = trail;
    const { distance } = position;
    const isSymptom = facts.length === 1 && distance === 0;
    const fact = facts.find((each) => isSymptom || each.kind === 'step' || this.#isNew(each));
    if (fact === undefined) return;
    const known = this.visits.get(fact);
    if (known !== undefined && distance > known.distance + 1) return;
    if (known === undefined) {
      this.visits.set(fact, { distance, trails: [] });
      if (this.visits.size < MAX_VISITS) this.#followCauses(fact, position);
    }
    this.visits.get(fact)!.trails.push(trail);
    const rest = facts.slice(facts.indexOf(fact) + 1);
    this.#follow({ ...trail, facts: rest, isEssential: false, role: undefined }, position, 1);
    if (fact.kind !== 'step' || trail.isEssential) this.#keep(fact, position);
    else if (known === undefined && !fact.isSilent) this.#offer(fact, position);
  }

  /** Whether `fact` is unvisited. If it occurs three or more times, as in polling, visiting one copy covers all. */
  #isNew(fact: Fact): boolean {
    const equal = this.#repeats.get(fact) ?? [];
    return !(equal.length > 2 ? equal : [fact]).some((each) => this.visits.has(each));
  }

  /**
   * Queues a handler call as a candidate for the story. Nearly every one is a cause in some way, so routine calls and
   * calls that are many events away from `position.origin` rank lower.
   */
  #offer(step: StepFact, position: Position): void {
    const gap = Math.abs(position.origin - step.at.eventIndex);
    const distance = position.distance + routineOf(step) + logarithm(1 + gap / MIN_GAP, FACTOR.gap);
    this.#at(distance, () => {
      const count = this.#offerCounts.get(step.alike) ?? 0;
      if (routineOf(step) > 0) this.#offerCounts.set(step.alike, count + 1);
      this.#at(distance + count, () => this.#keep(step, { ...position, distance: distance + count }));
    });
  }

  #keep(fact: Fact, position: Position): void {
    for (const part of this.add(fact)) this.#followCauses(part, position);
    if (fact.kind !== 'step') return;
    for (const fault of this.#causes.effects.around(fact))
      this.#at(position.distance + OVERLAP_DISTANCE, () => this.add(fault));
  }
}

/**
 * Whether repeats of `fact` can be treated as polling. False for faults and the calls they hit. Also false for a Linux
 * server's log lines, which may only look like repeats because the comparison ignores their numbers.
 */
function mayBePolling(fact: Fact): boolean {
  return fact.kind !== 'fault' && !('pattern' in fact) && callOf(fact)?.fault === undefined;
}

/** Scores how routine a handler call is: by its `importance` if the protocol assigns one, or else by its frequency. */
function routineOf({ sentences, alike }: StepFact): number {
  const narrated = sentences.filter(({ isNarrated }) => isNarrated);
  if (narrated.length === 0) return 1 / 2 + logarithm(alike.length, FACTOR.count);
  return 3 - Math.max(1, ...narrated.map(({ importance }) => importance));
}

function logarithm(value: number, base: number): number {
  return Math.log(value) / Math.log(base);
}
