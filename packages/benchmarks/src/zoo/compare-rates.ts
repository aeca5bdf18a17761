/** Checks whether finding the known bugs now takes more seeds than it did in the saved results. */
import { KNOWN_BUGS_FILE, readJson, type FailingSeeds } from '../saved-results.ts';

/** The highest acceptable ratio of seeds needed now to seeds needed before, as a geometric mean. */
const TOLERANCE = 1.25;
const MAX_SHOWN = 10;

/** Returns how many seeds it took to find each bug when its seed was stored. Searches count up from 0. */
export function savedRates(): Map<string, number> {
  const saved = readJson<FailingSeeds>(KNOWN_BUGS_FILE);
  return new Map(Object.entries(saved).map(([id, { seed }]) => [id, seed + 1]));
}

/** Returns whether the bugs have become harder to find, along with a Markdown report. */
export function compareRates(
  saved: ReadonlyMap<string, number>,
  bugs: readonly { readonly id: string; readonly medianSeeds: number }[],
): { isSlower: boolean; text: string } {
  const compared = bugs.flatMap(({ id, medianSeeds }) => {
    const before = saved.get(id);
    return before === undefined || medianSeeds === Infinity ? [] : [{ id, before, now: medianSeeds }];
  });
  const logarithms = compared.map(({ before, now }) => Math.log(now / before));
  const ratio = Math.exp(logarithms.reduce((sum, one) => sum + one, 0) / Math.max(1, compared.length));
  const slowest = compared
    .filter(({ before, now }) => now > before)
    .sort((left, right) => right.now / right.before - left.now / left.before)
    .slice(0, MAX_SHOWN);
  const missed = bugs.filter(({ medianSeeds }) => medianSeeds === Infinity).map(({ id }) => id);
  const lines = [
    `Finding a known bug takes ${ratio.toFixed(2)} times as many seeds as before (${compared.length} bugs).`,
    ...(missed.length > 0 ? ['', `Not found: ${missed.join(', ')}`] : []),
    ...(slowest.length > 0 ? ['', '| bug | seeds before | seeds now |', '|---|---:|---:|'] : []),
    ...slowest.map(({ id, before, now }) => `| ${id} | ${before} | ${now} |`),
  ];
  return { isSlower: ratio > TOLERANCE || missed.length > 0, text: lines.join('\n') };
}
