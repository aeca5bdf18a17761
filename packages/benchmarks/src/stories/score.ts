/** Summarizes how well the failure reports explain a group of planted bugs. */
import { markdownRow } from '../script.ts';
import { median } from '../stopwatch.ts';
import type { Verdict } from './wrong-events.ts';

export interface Score {
  /** The row for the table in docs/internals/stories.md. */
  readonly row: string;
  /** The names of the bugs whose failure reports omit the root cause, one per line. */
  readonly misses: string;
}

export function scoreOf(group: string, verdicts: readonly (Verdict & { readonly name: string })[]): Score {
  const misses = verdicts.filter(({ isShown }) => !isShown).map(({ name }) => `${name}\n`);
  const focused = verdicts.filter(({ isInFocus }) => isInFocus);
  const medianLines = median(verdicts.map(({ lines }) => lines));
  const cells = [group, verdicts.length, verdicts.length - misses.length, focused.length, medianLines];
  return { row: markdownRow(cells), misses: misses.join('') };
}
