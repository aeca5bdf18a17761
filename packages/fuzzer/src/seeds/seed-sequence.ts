/** The seeds of a campaign are numbers with equal distances, stored as strings. */
import { NO_FAULTS, nodeKindsOf, type Scenario } from '@barksim/sim-core';

export interface SeedSequence {
  /** A bigint, because seeds may be larger than `Number.MAX_SAFE_INTEGER`. */
  readonly first: bigint;
  /** Undefined if there is no limit. */
  readonly count: number | undefined;
  /** Distance between two seeds. Default: 1. */
  readonly step?: number;
  /** The first seed of the whole campaign, if these are the seeds of a shard. */
  readonly firstOfAll?: bigint;
}

/** One of several parts of a campaign, which run on different machines. */
export interface Shard {
  /** From 1 to `count`. */
  readonly number: number;
  readonly count: number;
}

/** Returns every `count`th seed, so that all shards have the same share of the seeds even if their time is limited. */
export function seedsOfShard({ first, count, step = 1 }: SeedSequence, shard: Shard): SeedSequence {
  const skipped = shard.number - 1;
  return {
    first: first + BigInt(skipped * step),
    count: count === undefined ? undefined : Math.ceil((count - skipped) / shard.count),
    step: step * shard.count,
    firstOfAll: first,
  };
}

/** Number of seeds at the start of a campaign that are in its sample. */
const FIRST_SAMPLED = 3;
/** A strict run of state machines is slow. Whole ones would take the first seconds of every campaign. */
const FIRST_SAMPLED_EVENTS = 1_000;
/**
 * Multiples of these numbers are in the sample too, as whole runs. Such a seed of Raft costs as much as sixty others.
 * A strict run of processes takes little longer than a plain one, so their step is smaller.
 * Neither number is a multiple of 3, so the sample has each mix of faults.
 */
const SAMPLE_STEPS = { stateMachines: 5_000n, processes: 61n };

/** Whether a run may take long, however few events it has. A process loads its modules in each run. */
export function hasCostlyRuns(scenario: Scenario): boolean {
  return nodeKindsOf(scenario).some(({ eventCost }) => eventCost > 1);
}

/**
 * Whether a seed is in the sample at the start of a campaign. All shards agree on this. With costly runs, that is only the
 * last of the first seeds, so that no check delays an early failure.
 */
export function isAmongFirst(scenario: Scenario, sequence: SeedSequence, seed: string): boolean {
  const { first, firstOfAll, count = FIRST_SAMPLED } = sequence;
  if (seed === NO_FAULTS) return !hasCostlyRuns(scenario);
  if (isNamedSeed(seed)) return false;
  const position = Number(BigInt(seed) - (firstOfAll ?? first));
  const sampled = firstOfAll === undefined ? Math.min(count, FIRST_SAMPLED) : FIRST_SAMPLED;
  return hasCostlyRuns(scenario) ? position === sampled - 1 : position < sampled;
}

/** Returns how many events of a seed also run twice in strict mode. It is 0 unless the seed is in the sample. */
export function sampledEventsOf(scenario: Scenario, seed: string, isFirst: boolean): number {
  const step = hasCostlyRuns(scenario) ? SAMPLE_STEPS.processes : SAMPLE_STEPS.stateMachines;
  if (seed !== NO_FAULTS && seed !== '0' && !isNamedSeed(seed) && BigInt(seed) % step === 0n) return Infinity;
  return isFirst ? FIRST_SAMPLED_EVENTS : 0;
}

/**
 * Returns the seeds `0` to `count - 1`.
 *
 * @example
 * import { firstSeeds } from 'barksim';
 *
 * const seeds = firstSeeds(500);
 */
export function firstSeeds(count: number | undefined): SeedSequence {
  return { first: 0n, count };
}

/** Throws RangeError if the sequence is empty or its count is invalid. */
export function checkSeeds({ count }: SeedSequence): void {
  if (count === undefined || (Number.isSafeInteger(count) && count >= 1)) return;
  throw new RangeError(`the number of seeds is ${count}: expected an integer >= 1, or undefined for no limit`);
}

/** Returns `length` seeds, starting at position `start` of the sequence. */
export function seedsAt(sequence: SeedSequence, start: number, length: number): string[] {
  const { first, step = 1 } = sequence;
  return Array.from({ length }, (_, offset) => String(first + BigInt(step) * BigInt(start + offset)));
}

/** See `NamedSeeds`. */
export function isNamedSeed(seed: string): boolean {
  return /^[a-z]+-\d+$/.test(seed);
}

/** Returns the groups of named seeds that belong to the shard with these seeds. */
export function groupsOfShard<Group>(groups: readonly Group[], { first, firstOfAll, step = 1 }: SeedSequence): Group[] {
  return groups.filter((_, at) => firstOfAll === undefined || at % step === Number(first - firstOfAll));
}

/** Named seeds come first, as in a campaign's result. */
export function bySeed({ seed: left }: { readonly seed: string }, { seed: right }: { readonly seed: string }): number {
  return Number(isNamedSeed(right)) - Number(isNamedSeed(left)) || left.localeCompare(right, 'en', { numeric: true });
}
