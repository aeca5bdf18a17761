/** Draws a sample of the possible mutations of the compiled BarkFS. */
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { SeededStreams, shuffled } from '@barksim/sim-core/internal';
import { findMutations, type Mutation } from './find-mutations.ts';

export const BARKFS = new URL('../../../barkfs-nodes/dist/barkfs/', import.meta.url);

export interface SampleOptions {
  /** The seed of the sample. */
  readonly draw: string;
  /** Number of mutations that must count. */
  readonly count: number;
  /** Maximum number of seeds for each of them. */
  readonly seeds: number;
  /** A regular expression for `file function code`. Only the mutations that match it are drawn. */
  readonly only: string;
}

export interface FileMutation extends Mutation {
  readonly file: string;
}

export interface Sample {
  /** By file. */
  readonly sources: ReadonlyMap<string, string>;
  /** A hash of the sources. */
  readonly code: string;
  readonly possible: number;
  /** More than `count`, because some change nothing. The position is the number of the mutation. */
  readonly drawn: readonly FileMutation[];
}

export function drawSample({ draw, count, only }: SampleOptions): Sample {
  const files = readdirSync(BARKFS, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.js'));
  const sources = new Map(files.sort().map((file) => [file, readFileSync(new URL(file, BARKFS), 'utf8')]));
  const possible = [...sources]
    .flatMap(([file, source]) => findMutations(source).map((mutation) => ({ file, ...mutation })))
    .filter(({ file, scope, original }) => new RegExp(only).test(`${file} ${scope} ${original}`));
  return {
    sources,
    code: createHash('sha256')
      .update([...sources.values()].join(''))
      .digest('hex')
      .slice(0, 16),
    possible: possible.length,
    drawn: shuffled(new SeededStreams(draw).stream('mutations'), possible).slice(0, 2 * count),
  };
}
