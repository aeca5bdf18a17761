/** Parses and validates options and environment variables. The parsers work as yargs `coerce` functions. */
import path from 'node:path';
import type { SeedSequence, Shard } from '@barksim/fuzzer';
import { UsageError } from '@barksim/project';
import { NO_FAULTS, parseMicros, type Micros } from '@barksim/sim-core';

/** Thrown by parsers, with a message that describes the valid values. */
class InvalidValue extends Error {}

/** Rejects a value from inside a parser. `parseValue` adds the option's name and value to the message. */
export function expected(description: string): never {
  throw new InvalidValue(description);
}

/** Runs a parser for the option `name`, such as `--seeds`. Throws UsageError if the value is invalid. */
export function parseValue<Value>(name: string, typed: string, parse: (typed: string) => Value): Value {
  try {
    return parse(typed);
  } catch (error) {
    if (!(error instanceof InvalidValue)) throw error;
    throw new UsageError(`invalid ${name} ${JSON.stringify(typed)}: expected ${error.message}`);
  }
}

export function asInteger(low: number, high: number): (typed: string) => number {
  return (typed) => {
    const value = /^\d+$/.test(typed.trim()) ? Number(typed) : NaN;
    return value >= low && value <= high ? value : expected(`an integer from ${low} to ${high}`);
  };
}

export function asMicros(typed: string): Micros {
  const micros = parseMicros(typed.trim());
  return micros >= 1 && micros <= Number.MAX_SAFE_INTEGER ? micros : expected('a duration such as 500ms, 60s or 2m');
}

export function asMillis(typed: string): number {
  return asMicros(typed) / 1_000;
}

/** Parses a path to write to. */
export function asPath(typed: string): string {
  return typed || expected('a path');
}

const EXTENSIONS = {
  html: ['.html', '.htm'],
  jsonl: ['.jsonl', '.ndjson', '.log'],
  mermaid: ['.mmd', '.mermaid', '.md', '.txt'],
  svg: ['.svg'],
  perfetto: ['.json'],
  shiviz: ['.log', '.txt'],
};

/**
 * Parses the name of a file to write. Its extension must suit the format, so that a slip can't overwrite a source file.
 * A name without an extension is accepted, because pipes and devices have none.
 */
export function asOutputFile(format: keyof typeof EXTENSIONS): (typed: string) => string {
  return (typed) => {
    const extension = path.extname(asPath(typed)).toLowerCase();
    if (extension === '' || EXTENSIONS[format].includes(extension)) return typed;
    return expected(`a ${EXTENSIONS[format][0]} file, because the output format is ${format}`);
  };
}

/** Parses a seed. Accepts any string except a range such as `1..100` or a misspelling of `no-faults`. */
export function asSeed(typed: string): string {
  if (/^\d+\.\.\d+$/.test(typed)) expected(`one seed; for a range, use \`barksim fuzz --seeds ${typed}\``);
  if (typed !== NO_FAULTS && /^no[-_ ]?faults?$/i.test(typed)) expected(`${NO_FAULTS}, which turns off random faults`);
  return typed || expected('any string or number');
}

const MAX_SEEDS = 1_000_000_000;

/** Parses a count or an inclusive range such as `100..199`. The count `2000` means seeds 0 to 1999. */
export function asSeeds(typed: string): SeedSequence {
  const [, from, to] =
    /^(?:(\d+)\.\.)?(\d+)$/.exec(typed.trim()) ??
    expected('a number of seeds such as 2000, or a range such as 100..199');
  const first = BigInt(from ?? 0);
  const count = from === undefined ? Number(to) : Number(BigInt(to!) - first) + 1;
  if (from !== undefined && count < 1) expected('a range that ends after it starts, such as 100..199');
  return count >= 1 && count <= MAX_SEEDS ? { first, count } : expected(`1 to ${MAX_SEEDS} seeds`);
}

const MAX_SHARDS = 10_000;

/** Parses a shard such as `2/4`, which is the second of four. */
export function asShard(typed: string): Shard {
  const [, number = 0, count = 0] = (/^(\d+)\/(\d+)$/.exec(typed.trim()) ?? []).map(Number);
  if (number < 1 || number > count || count > MAX_SHARDS) expected('a shard number and a total, such as 1/4');
  return { number, count };
}
