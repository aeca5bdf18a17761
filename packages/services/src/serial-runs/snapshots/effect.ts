/** Decides what a request has done to the data, and whether a comparison would show its loss. */
import { compareSnapshots, NO_NOISE, type Noise } from './compare.ts';
import { namesOf } from './describe-difference.ts';
import type { Snapshot } from './snapshot.ts';

export interface Effect {
  /** The changed tables, without the ignored ones. */
  readonly tables: readonly string[];
  /** The changed fields and tables, if the comparison leaves out all of them. Otherwise empty. */
  readonly leftOut: readonly string[];
}

/**
 * `restless` names what also changes without a request, such as a heartbeat. Such a change only counts if the comparison
 * shows it. A new timestamp is an effect, but neither shows nor is left out.
 */
export function effectOf(before: Snapshot, after: Snapshot, noise: Noise, restless: readonly string[] = []): Effect {
  const { tables } = compareSnapshots(after, before, { ...NO_NOISE, ignore: [...noise.ignore, ...restless] });
  const shown = compareSnapshots(after, before, noise).tables;
  if (shown.length > 0) return { tables: [...new Set([...tables, ...shown])], leftOut: [] };
  return { tables, leftOut: namesOf(compareSnapshots(after, before, { ...noise, generated: [], ignore: restless })) };
}

export function describeLeftOut(names: readonly string[]): string {
  return `all that it changes is generated or in \`ignore\`, so its loss cannot show (${names.join(', ')})`;
}
