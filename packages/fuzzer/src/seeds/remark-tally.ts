/** Counts the warnings and accepted findings of many runs. */
import type { Remark, RunReport } from '@barksim/sim-core';
import { bySeed } from './seed-sequence.ts';

/** A remark as its first seed has it. */
export interface CountedRemark extends Remark {
  readonly seed: string;
  /** Number of seeds that have it. */
  readonly seeds: number;
}

export function remarksOf({ remarks, seed }: RunReport): CountedRemark[] {
  return remarks.map((remark) => ({ ...remark, seed, seeds: 1 }));
}

/** Returns one remark for each title, sorted by title. The result does not depend on the order of the arguments. */
export function addRemarks(left: readonly CountedRemark[], right: readonly CountedRemark[]): readonly CountedRemark[] {
  if (right.length === 0) return left;
  const byTitle = new Map<string, CountedRemark>();
  for (const remark of [...left, ...right].sort(bySeed)) {
    const first = byTitle.get(remark.title);
    byTitle.set(remark.title, first === undefined ? remark : { ...first, seeds: first.seeds + remark.seeds });
  }
  return [...byTitle.values()].sort((one, other) => (one.title < other.title ? -1 : 1));
}
