/** Sums up the verdicts on a group of stories. */
import type { Verdict } from './wrong-events.ts';

export interface Score {
  /** The row for the table in docs/internals/stories.md. */
  readonly row: string;
  /** The mistakes whose story has no wrong event, one on each line. */
  readonly misses: string;
  readonly medianLines: number;
}

export function scoreOf(group: string, verdicts: readonly (Verdict & { readonly name: string })[]): Score {
  const misses = verdicts.filter(({ isTold }) => !isTold).map(({ name }) => `${name}\n`);
  const focused = verdicts.filter(({ isInFocus }) => isInFocus);
  const medianLines = verdicts.map(({ lines }) => lines).sort((a, b) => a - b)[verdicts.length >> 1]!;
  const cells = [group, verdicts.length, verdicts.length - misses.length, focused.length, medianLines];
  return { row: `| ${cells.join(' | ')} |`, misses: misses.join(''), medianLines };
}
