/** A campaign's seeds are evenly spaced integers, passed around as strings. */
import { NO_FAULTS, nodeKindsOf, type Scenario } from '@barksim/sim-core';

export interface SeedSequence {
  /** The first seed. It is a bigint because seeds can exceed `Number.MAX_SAFE_INTEGER`. */
  readonly first: bigint;
  /** Number of seeds, or undefined for no limit. */
  readonly count: number | undefined;
  /** The difference between consecutive seeds. Default: 1. */
  readonly step?: number;
  /** For a shard, the first seed of the whole campaign. */
  readonly firstOfAll?: bigint;
}

/** One part of a campaign that is split across machines. */
export interface Shard {
  /** The shard's number, from 1 to `count`. */
  readonly number: number;
  readonly count: number;
}

/** Returns a shard's seeds. Shards are interleaved, so the split also works when a time budget ends the campaign. */
export function seedsOfShard({ first, count, step = 1 }: SeedSequence, shard: Shard): SeedSequence {
  const skipped = shard.number - 1;
  return {
    first: first + BigInt(skipped * step),
    count: count === undefined ? undefined : Math.ceil((count - skipped) / shard.count),
    step: step * shard.count,
    firstOfAll: first,
  };
}

/** How many of a campaign's first seeds are rerun in strict mode, to detect nondeterminism early. */
const FIRST_SAMPLED = 3;
/** Strict reruns of the first seeds stop after this many events. Full reruns would add seconds to every campaign. */
const FIRST_SAMPLED_EVENTS = 1_000;
/**
 * Seeds that are multiples of these numbers are rerun to the end in strict mode. A rerun costs as much as sixty normal
 * runs for Raft, but little for Node.js processes.
 *
 * Neither number may be divisible by 3. Consecutive seeds rotate through fault strategies in cycles of three (see
 * `run-mix.ts`), so some strategies would never be rerun.
 */
const SAMPLE_STEPS = { stateMachines: 5_000n, processes: 61n };

/** Whether even a short run can be slow, for example because a process reloads its modules every time. */
export function hasCostlyRuns(scenario: Scenario): boolean {
  return nodeKindsOf(scenario).some(({ eventCost }) => eventCost > 1);
}

/**
 * Whether this is one of the campaign's first few seeds, which are rerun in strict mode to detect nondeterminism. Seeds
 * are counted from the start of the whole campaign, not of the shard.
 *
 * If runs are slow, only the last of these seeds is rerun, so that reruns don't delay finding a failure in the others.
 */
export function isAmongFirst(scenario: Scenario, sequence: SeedSequence, seed: string): boolean {
  const { first, firstOfAll, count = FIRST_SAMPLED } = sequence;
  if (seed === NO_FAULTS) return !hasCostlyRuns(scenario);
  if (isNamedSeed(seed)) return false;
  const position = Number(BigInt(seed) - (firstOfAll ?? first));
  const sampled = firstOfAll === undefined ? Math.min(count, FIRST_SAMPLED) : FIRST_SAMPLED;
  return hasCostlyRuns(scenario) ? position === sampled - 1 : position < sampled;
}

/** Returns the event limit for a seed's two reruns in strict mode, or 0 if the seed isn't rerun. */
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

/** Whether a seed has the form `name-number`. See `NamedSeeds`. */
export function isNamedSeed(seed: string): boolean {
  return /^[a-z]+-\d+$/.test(seed);
}

/** Returns one shard's share of `groups`. A group is a set of test cases that run together. */
export function groupsOfShard<Group>(groups: readonly Group[], { first, firstOfAll, step = 1 }: SeedSequence): Group[] {
  return groups.filter((_, at) => firstOfAll === undefined || at % step === Number(first - firstOfAll));
}

/** Compares seeds in the order used by campaign results: non-numeric seeds first, then numbers. */
export function bySeed({ seed: left }: { readonly seed: string }, { seed: right }: { readonly seed: string }): number {
  return Number(isNamedSeed(right)) - Number(isNamedSeed(left)) || left.localeCompare(right, 'en', { numeric: true });
}
