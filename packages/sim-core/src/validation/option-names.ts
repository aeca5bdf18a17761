/** Refuses options that nothing would read, because JavaScript and most test runners do not check types. */
import { didYouMean } from './did-you-mean.ts';
import { ContractError, UnknownNameError } from './contract-error.ts';

/** Lists every key of an options type. The compiler reports a missing or a superfluous one. */
export type OptionNames<Options> = Readonly<Record<keyof Options, true>>;

/** Throws ContractError unless `options` is an object with known keys. `owner` is, for example, `nodeProcess()`. */
export function checkOptionNames(options: unknown, known: object, owner: string, remark = ''): void {
  const names = Object.keys(known);
  if (typeof options !== 'object' || options === null || Array.isArray(options))
    throw new ContractError(`invalid options of ${owner}: expected an object with some of ${names.join(', ')}`);
  for (const name of Object.keys(options)) checkName(name, names, `option '${name}' of ${owner}`, remark);
}

/**
 * Throws UnknownNameError unless `name` is known. `described` is, for example, `group 'a' in bugs`. `remark` follows the
 * list of known names.
 */
export function checkName(name: string, known: readonly string[], described: string, remark = ''): void {
  if (known.includes(name)) return;
  const expected = known.length === 0 ? ': there is none' : `: expected one of ${known.join(', ')}`;
  throw new UnknownNameError(`unknown ${described}${didYouMean(name, known) || expected + remark}`);
}
