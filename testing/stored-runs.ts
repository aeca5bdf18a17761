/**
 * Stores runs that are too expensive to search for in every test, such as the seed that exposes a known bug. A test
 * replays the stored run. Under `npm run rewrite`, it also searches for a new one if the old one has stopped working.
 * Every test file that uses this belongs to a step in `scripts/rewrite/steps.mjs`.
 */
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import type { TestContext } from 'vitest';
import { isUpdatingSnapshots } from './test-kit.ts';

/**
 * A stored run's purpose, and the search for its replacement. A claim says that something can happen. To check that
 * something never happens, use a script, because a search would skip the runs in which it does.
 */
export interface Claim<Run> {
  isShownBy(run: Run): boolean | Promise<boolean>;
  /** Yields a bounded number of runs to try. The first one that shows the claim is stored. */
  candidates(old: Run | undefined): Iterable<Run> | AsyncIterable<Run>;
  /** Repeats a run with the correct program, during a rewrite. If that fails too, it's a false alarm or another bug. */
  controlOf?(run: Run): Outcome | Promise<Outcome>;
}

interface Outcome {
  readonly seed: string;
  readonly violations: readonly { readonly property: string; readonly seen: string }[];
}

/** A JSON file that maps names to runs. It has one line per run, so a diff shows which ones have changed. */
export class StoredRuns<Run> {
  readonly #file: string;
  readonly #mayGiveUp: boolean;

  /** With `mayGiveUp`, a maintainer can replace a run with `null`, and it's then neither replayed nor searched for. */
  constructor(file: URL, { mayGiveUp = false } = {}) {
    this.#file = fileURLToPath(file);
    this.#mayGiveUp = mayGiveUp;
  }

  read(): Record<string, Run | null> {
    return JSON.parse(fs.readFileSync(this.#file, 'utf8'));
  }

  /** Returns the names that nobody has given up on. */
  wanted(names: readonly string[]): string[] {
    const runs = this.read();
    return names.filter((name) => runs[name] !== null);
  }

  /** Returns the stored run, or under `npm run rewrite` its replacement. Throws if neither shows the claim. */
  async replay(context: TestContext, name: string, claim: Claim<Run>): Promise<Run> {
    const old = this.read()[name] ?? undefined;
    const isKept = old !== undefined && (await claim.isShownBy(old));
    if (!isUpdatingSnapshots(context)) {
      if (isKept) return old;
      const problem = old === undefined ? `${name} has no stored run` : `the stored run no longer shows ${name}`;
      throw new Error(`${problem}: run \`npm run rewrite\``);
    }

    if (!isKept) await context.annotate(`searching for ${name}`);
    const run = isKept ? old : await this.#search(name, claim, old);
    if (claim.controlOf !== undefined) checkControl(await claim.controlOf(run), run);
    if (!isKept) this.#save(name, run);
    return run;
  }

  async #search(name: string, claim: Claim<Run>, old: Run | undefined): Promise<Run> {
    for await (const run of claim.candidates(old)) if (await claim.isShownBy(run)) return run;
    const file = path.relative(fileURLToPath(new URL('..', import.meta.url)), this.#file);
    throw new Error(`not found again${this.#mayGiveUp ? `. To give up, set "${name}" to null in ${file}` : ''}`);
  }

  /** Saves right away and atomically, so that an interruption only loses the search in progress. */
  #save(name: string, run: Run): void {
    const entries = Object.entries({ ...this.read(), [name]: run });
    const lines = entries.map(([key, value]) => `  ${JSON.stringify(key)}: ${JSON.stringify(value)}`);
    fs.writeFileSync(`${this.#file}.tmp`, `{\n${lines.join(',\n')}\n}\n`);
    fs.renameSync(`${this.#file}.tmp`, this.#file);
  }
}

function checkControl({ seed, violations: [violation] }: Outcome, run: unknown): void {
  if (violation === undefined) return;
  const { property, seen } = violation;
  throw new Error(`the correct program violates ${property} with seed ${seed}: ${seen}\n${JSON.stringify(run)}`);
}

/** Returns the seeds from '0' up to, but not including, `count`. */
export function seedsBelow(count: number): string[] {
  return Array.from({ length: count }, (_, seed) => String(seed));
}
