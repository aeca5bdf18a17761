/** Settings for the liveness phase, in which some nodes are healed and must work while the rest stay faulty. */

/** Probability that a run ends by healing only some nodes and checking their progress, in parts per million. */
export const PHASE_PPM = 150_000;

/**
 * Returns a `rules.disable` value that lets a campaign pass even if `property` was never checked. Only some runs have
 * the liveness phase that checks it, so a short campaign may have none. If a longer campaign has none, it still lists
 * `liveness/phase` as missing coverage.
 */
export function phaseMayLack(property: string): readonly `checks/run:${string}`[] {
  return [`checks/run:${property}`];
}
