/** The choices for a fault's `survives` field. `disk/survivors.ts` applies them. */

/** What a power loss can leave of a node's unsynced writes, simplest first. Shrinking tries them in this order. */
export const SURVIVORS = ['nothing', 'everything', 'prefix', 'metadata', 'subset', 'unordered'] as const;

/**
 * Which unsynced writes survive a power loss.
 *
 * - `nothing` or `everything`.
 * - `prefix`: the oldest writes, and maybe the first sectors of the next one.
 * - `metadata`: names, truncations, log records and cells, but no file data. A file that grew may end in zeros.
 * - `subset`: any sectors of file data, and the oldest of the other changes. A file that grew may end in zeros.
 * - `unordered`: like `subset`, but each log and cell keeps its own oldest writes, and a log can end in a torn record.
 *   This goes beyond the disk contract, so random faults never pick it by default.
 */
export type Survivors = (typeof SURVIVORS)[number];

const IN_WORDS: Readonly<Record<Exclude<Survivors, 'nothing'>, string>> = {
  everything: 'all unsynced writes survive',
  prefix: 'only the oldest unsynced writes survive',
  metadata: 'unsynced changes survive, except for file data',
  subset: 'only some unsynced writes survive',
  unordered: 'unsynced writes survive out of order',
};

/** Returns a clause to append to a sentence about a power loss, such as `; all unsynced writes survive`, or ''. */
export function describeSurvivors({ survives = 'nothing' }: { readonly survives?: Survivors }): string {
  return survives === 'nothing' ? '' : `; ${IN_WORDS[survives]}`;
}
