import { didYouMean } from '@barksim/sim-core';

/** Invalid input of the user. The message is one line that says what is wrong and what is expected. */
export class UsageError extends Error {
  override readonly name = 'UsageError';
}

/** A saved failure whose check is undecided. It ends every command with `EXIT.inconclusive`. */
export class UndecidedFailureError extends UsageError {}

/** Returns the error for a name that is not among `known`. It suggests a similar name, or else the `remedy`. */
export function unknownName(what: string, typed: string, known: readonly string[], remedy?: string): UsageError {
  const hint =
    didYouMean(typed, known) || (remedy === undefined ? `: expected one of ${known.join(', ')}` : `; ${remedy}`);
  return new UsageError(`unknown ${what} ${JSON.stringify(typed)}${hint}`);
}
