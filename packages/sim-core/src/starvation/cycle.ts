/** Finds a repeating pattern at the end of a sequence. */

export interface Cycle {
  /** Number of steps in the pattern. */
  readonly length: number;
  /** Number of consecutive occurrences. */
  readonly repeats: number;
}

/** The minimum number of repetitions, since fewer could be a coincidence. */
const MIN_REPEATS = 3;
const MAX_LENGTH = 200;

/** Returns the shortest pattern that occurs at least three times at the end of the sequence. */
export function findCycle(steps: readonly string[]): Cycle | undefined {
  for (let length = 1; length <= MAX_LENGTH && length * MIN_REPEATS <= steps.length; length += 1) {
    const matched = matchedFromEnd(steps, length);
    const repeats = Math.floor(matched / length) + 1;
    if (repeats >= MIN_REPEATS) return { length, repeats };
  }
  return undefined;
}

/** Counts the steps at the end that equal the step `length` positions earlier. */
function matchedFromEnd(steps: readonly string[], length: number): number {
  let at = steps.length - 1;
  while (at >= length && steps[at] === steps[at - length]) at -= 1;
  return steps.length - 1 - at;
}
