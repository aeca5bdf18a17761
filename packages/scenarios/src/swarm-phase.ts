/** The liveness phase in the swarms of Raft and BarkFS. */

/** Probability that a run has the phase, in parts per million. */
export const PHASE_PPM = 150_000;

/**
 * Returns the option `rules.disable` for a swarm whose phase checks this property. A campaign of a few seeds may have no
 * phase, and still passes. A larger one lists `liveness/phase` if it has not reached it.
 */
export function phaseMayLack(property: string): readonly `checks/run:${string}`[] {
  return [`checks/run:${property}`];
}
