/** Compares how many seeds it takes to find the known bugs with the figures in docs/internals/known-bugs.md. */

/** How many times as many seeds the bugs may take, on average, before the comparison fails. */
const TOLERANCE = 1.25;
const MAX_SHOWN = 10;

/** Returns the median number of seeds by bug. */
export function recordedRates(page: string): Map<string, number> {
  const rates = new Map<string, number>();
  for (const line of page.split('\n')) {
    const cells = line.split(/(?<!\\)\|/).map((cell) => cell.trim());
    const median = /^([\d,]+)(?: \/ .*)?$/.exec(cells[6] ?? '')?.[1];
    if (median !== undefined) rates.set(cells[1]!, Number(median.replaceAll(',', '')));
  }
  return rates;
}

/** The text is in Markdown. */
export function compareRates(
  recorded: ReadonlyMap<string, number>,
  bugs: readonly { readonly id: string; readonly medianSeeds: number }[],
): { isSlower: boolean; text: string } {
  const compared = bugs.flatMap(({ id, medianSeeds }) => {
    const before = recorded.get(id);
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
    `Finding a known bug takes ${ratio.toFixed(2)} times as many seeds as recorded (${compared.length} bugs).`,
    ...(missed.length > 0 ? ['', `Not found: ${missed.join(', ')}`] : []),
    ...(slowest.length > 0 ? ['', '| bug | seeds recorded | seeds now |', '|---|---:|---:|'] : []),
    ...slowest.map(({ id, before, now }) => `| ${id} | ${before} | ${now} |`),
  ];
  return { isSlower: ratio > TOLERANCE || missed.length > 0, text: lines.join('\n') };
}
