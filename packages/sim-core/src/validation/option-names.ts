/** Rejects unknown names, such as a misspelled group or fault kind. */
import { didYouMean } from './did-you-mean.ts';
import { UnknownNameError } from './contract-error.ts';

/**
 * Throws UnknownNameError unless `name` is known. `described` identifies the name in the message, as in
 * `group 'a' in bugs`. `remark` is appended to the list of known names.
 */
export function checkName(name: string, known: readonly string[], described: string, remark = ''): void {
  if (known.includes(name)) return;
  const expected = known.length === 0 ? ': none are defined' : `: expected one of ${known.join(', ')}`;
  throw new UnknownNameError(`unknown ${described}${didYouMean(name, known) || expected + remark}`);
}
