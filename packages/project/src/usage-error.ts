import { didYouMean } from '@barksim/sim-core';

/** Thrown for invalid user input. The message is one line that says what was wrong and what was expected. */
export class UsageError extends Error {
  override readonly name = 'UsageError';
}

/** Thrown if replaying a saved failure neither passes nor fails. The command exits with `EXIT.inconclusive`. */
export class UndecidedFailureError extends UsageError {}

/** Creates the error for a name that isn't in `known`. Suggests a similar name if possible, and `remedy` otherwise. */
export function unknownName(what: string, typed: string, known: readonly string[], remedy?: string): UsageError {
  const hint =
    didYouMean(typed, known) || (remedy === undefined ? `: expected one of ${known.join(', ')}` : `; ${remedy}`);
  return new UsageError(`unknown ${what} ${JSON.stringify(typed)}${hint}`);
}
