/**
 * Checks a batch of seeds for nondeterminism within one thread. Every seed is rerun after the others, to detect module
 * state that survives between runs. Some are also rerun with Immer, which copies node state instead of mutating it.
 * That exposes programs that rely on objects being shared between states.
 */
import type { RunReport } from '@barksim/sim-core';

export function fingerprintOrError(run: () => RunReport): string {
  try {
    return run().fingerprint;
  } catch (error) {
    return String(error);
  }
}

/** Reruns the seeds and returns the ones that no longer match their fingerprints. */
export function findMismatches(
  fingerprints: ReadonlyMap<string, string>,
  throughImmer: readonly string[],
  run: (seed: string, handlers: 'direct' | 'immer') => RunReport,
): string[] {
  const differs = (seed: string, handlers: 'direct' | 'immer'): boolean =>
    fingerprintOrError(() => run(seed, handlers)) !== fingerprints.get(seed);
  // Run in reverse order, so that each seed has different predecessors than before.
  return [...fingerprints.keys()]
    .toReversed()
    .filter((seed) => differs(seed, 'direct') || (throughImmer.includes(seed) && differs(seed, 'immer')))
    .toReversed();
}
