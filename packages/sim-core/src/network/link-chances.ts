/**
 * Converts link probabilities to thresholds for 16-bit random numbers, giving a resolution of 15 parts per million.
 * Probabilities below 1,000 parts per million need more precision, so if the random number equals the threshold, a
 * second 16-bit number decides.
 */
const MILLION = 1_000_000;
const SIXTEEN_BITS = 65_536;
/** Probabilities below this are too small for one 16-bit random number to resolve, so they use two. */
const FINE_BELOW_PPM = 1_000;

/** The probability that at least one of two independent events occurs. */
export function eitherPpm(a: number, b: number): number {
  return a + Math.floor(((MILLION - a) * b) / MILLION);
}

export function isFine(ppm: number): boolean {
  return ppm > 0 && ppm < FINE_BELOW_PPM;
}

/** Scales a probability to the range 0 to 65,536 and rounds it, for comparison with a 16-bit random number. */
export function toCoarseThreshold(ppm: number): number {
  return Math.round((ppm * SIXTEEN_BITS) / MILLION);
}

/** Returns the threshold that a 16-bit random number must be below for the event to occur. */
export function toThreshold(ppm: number): number {
  return isFine(ppm) ? Math.floor((ppm * SIXTEEN_BITS) / MILLION) : toCoarseThreshold(ppm);
}

/** Returns the fraction that `toThreshold` rounds off, scaled to 16 bits. It decides exact ties with the threshold. */
export function toFraction(ppm: number): number {
  if (!isFine(ppm)) return 0;
  const exact = (ppm * SIXTEEN_BITS) / MILLION;
  return Math.round((exact - Math.floor(exact)) * SIXTEEN_BITS);
}
