/**
 * Verifies a batch of seeds in one thread. Runs each seed again after the others, to detect state that a module keeps
 * between runs. Runs some seeds through Immer too, to detect objects that states share.
 */
import type { RunReport } from '@barksim/sim-core';

/** Returns the fingerprint of a run, or its error. */
export function fingerprintOrError(run: () => RunReport): string {
  try {
    return run().fingerprint;
  } catch (error) {
    return String(error);
  }
}

/** Returns the seeds whose later runs differ from the first ones, which have the given fingerprints. */
export function findMismatches(
  fingerprints: ReadonlyMap<string, string>,
  throughImmer: readonly string[],
  run: (seed: string, handlers: 'direct' | 'immer') => RunReport,
): string[] {
  const differs = (seed: string, handlers: 'direct' | 'immer'): boolean =>
    fingerprintOrError(() => run(seed, handlers)) !== fingerprints.get(seed);
  // In reverse order, so that each seed follows different seeds than before.
  return [...fingerprints.keys()]
    .toReversed()
    .filter((seed) => differs(seed, 'direct') || (throughImmer.includes(seed) && differs(seed, 'immer')))
    .toReversed();
}
