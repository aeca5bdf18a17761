/** Parses the values of options. */
import { inspect } from 'node:util';
import { type SeedSequence, type Shard } from '@barksim/fuzzer';
import { didYouMean, parseMicros, type Micros } from '@barksim/sim-core';
import { UsageError } from '../usage-error.ts';

export function parseInteger(option: string, typed: string, low: number, high: number): number {
  const value = /^\d+$/.test(typed.trim()) ? Number(typed) : NaN;
  if (!(value >= low && value <= high)) {
    throw new UsageError(`invalid ${option} ${JSON.stringify(typed)}: expected an integer from ${low} to ${high}`);
  }
  return value;
}

export function parseDuration(option: string, typed: string): Micros {
  const micros = parseMicros(typed.trim());
  if (!(micros >= 1 && micros <= Number.MAX_SAFE_INTEGER)) {
    throw new UsageError(`invalid ${option} ${JSON.stringify(typed)}: expected a duration such as 500ms, 60s or 2m`);
  }
  return micros;
}

export function parseSeed(typed: string): string {
  if (typed === '') throw new UsageError('invalid --seed "": expected any text or number');
  return typed;
}

const MAX_SEEDS = 1_000_000_000;

/** `2000` means the seeds 0 to 1999. `100..199` includes both ends. */
export function parseSeeds(typed: string, option = '--seeds'): SeedSequence {
  const invalid = (expected: string): UsageError =>
    new UsageError(`invalid ${option} ${JSON.stringify(typed)}: expected ${expected}`);
  const range = /^(\d+)\.\.(\d+)$/.exec(typed.trim());
  if (range === null) {
    if (!/^\d+$/.test(typed.trim())) throw invalid('a number of seeds such as 2000, or a range such as 100..199');
    const count = Number(typed);
    if (count < 1 || count > MAX_SEEDS) throw invalid(`1 to ${MAX_SEEDS} seeds`);
    return { first: 0n, count };
  }
  const [first, last] = [BigInt(range[1] as string), BigInt(range[2] as string)];
  if (last < first) throw invalid('a range that ends after it starts, such as 100..199');
  if (last - first >= BigInt(MAX_SEEDS)) throw invalid(`1 to ${MAX_SEEDS} seeds`);
  return { first, count: Number(last - first) + 1 };
}

const MAX_SHARDS = 10_000;

/** `2/4` is the second of four shards. */
export function parseShard(typed: string): Shard {
  const [, number, count] = (/^(\d+)\/(\d+)$/.exec(typed.trim()) ?? []).map(Number) as [number, number?, number?];
  if (number === undefined || count === undefined || number < 1 || number > count || count > MAX_SHARDS) {
    throw new UsageError(
      `invalid --shard ${JSON.stringify(typed)}: expected the number of the shard and of all shards, such as 1/4`,
    );
  }
  return { number, count };
}

/** The valid values of each field of an object that the user writes. */
export type Fields<Checked> = Readonly<
  Record<keyof Checked, { readonly expected: string; readonly isValid: (value: unknown) => boolean }>
>;

/** Throws UsageError if a field is unknown or invalid. `describe` names a field, such as "option seeds". */
export function checkFields(
  given: object,
  fields: Fields<Record<string, unknown>>,
  describe: (name: string) => string,
): void {
  const names = Object.keys(fields);
  for (const [name, value] of Object.entries(given)) {
    if (!names.includes(name)) {
      const hint = didYouMean(name, names) || `: expected ${names.join(' or ')}`;
      throw new UsageError(`unknown ${describe(JSON.stringify(name))}${hint}`);
    }
    const { expected, isValid } = fields[name]!;
    if (value !== undefined && !isValid(value))
      throw new UsageError(`invalid ${describe(name)}: expected ${expected}, not ${inspect(value)}`);
  }
}
