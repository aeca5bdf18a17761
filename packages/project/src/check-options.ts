/** Checks an object of options that the user writes, such as the config file. */
import { inspect } from 'node:util';
import { checkOptionNames } from '@barksim/sim-core';
import { UsageError } from './usage-error.ts';

/** The valid values of each field of an object that the user writes. */
export type Fields<Checked> = Readonly<
  Record<keyof Checked, { readonly expected: string; readonly isValid: (value: unknown) => boolean }>
>;

/** Throws UsageError if an option is unknown or invalid. `owner` is, for example, "the test". */
export function checkOptions(given: unknown, fields: Fields<Record<string, unknown>>, owner: string): void {
  try {
    checkOptionNames(given, fields, owner);
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
  for (const [name, value] of Object.entries(given as object)) {
    const field = fields[name]!;
    if (value !== undefined && !field.isValid(value))
      throw new UsageError(`invalid option '${name}' of ${owner}: expected ${field.expected}, not ${inspect(value)}`);
  }
}
