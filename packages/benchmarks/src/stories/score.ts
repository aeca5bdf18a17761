/** Summarizes how well the failure reports explain a group of planted bugs. */
import { median } from '../stopwatch.ts';
import type { Verdict } from './wrong-events.ts';

/** The numbers in a row of the table in docs/internals/stories.md. */
export type Score = readonly [failures: number, shown: number, withFocus: number, inFocus: number, medianLines: number];

/** Other seeds give other stories, so a rate may drop by this many standard errors before it counts as worse. */
const TOLERANCE = 2;
const MAX_GROWTH = 1.25;

export function scoreOf(verdicts: readonly Verdict[]): Score {
  const shown = verdicts.filter(({ isShown }) => isShown);
  const inFocus = verdicts.filter(({ isInFocus }) => isInFocus);
  const withFocus = verdicts.filter(({ hasFocus }) => hasFocus);
  return [verdicts.length, shown.length, withFocus.length, inFocus.length, median(verdicts.map(({ lines }) => lines))];
}

/** Whether stories are much longer, or show or mark the mistake less often according to a two-proportion z-test. */
export function isWorse(now: Score, before: Score): boolean {
  if (now[4] > MAX_GROWTH * before[4]) return true;
  return ([1, 3] as const).some((column) => {
    const pooled = (now[column] + before[column]) / (now[0] + before[0]);
    const standardError = Math.sqrt(pooled * (1 - pooled) * (1 / now[0] + 1 / before[0]));
    return before[column] / before[0] - now[column] / now[0] > TOLERANCE * standardError;
  });
}
