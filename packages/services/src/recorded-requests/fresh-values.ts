/** Guesses which values in a write must be unique, such as an email address, and generates replacements for replay. */
import type { RandomStream } from '@barksim/sim-core';
import type { Slot } from './slots.ts';

/** Kinds of unique values, from least to most likely to refer to an existing row. `key` is an idempotency key. */
export type Uniqueness = 'key' | 'account' | 'name' | 'code';

const ALPHABETS = ['123456789', 'abcdef', 'ABCDEF', 'ghijklmnopqrstuvwxyz', 'GHIJKLMNOPQRSTUVWXYZ'];
const CHANGED_LENGTH = 4;

export function uniquenessOf({ part, name, value }: Slot): Uniqueness | undefined {
  if (/idempoten|request.?id/i.test(name)) return 'key';
  if (part === 'path') return /^(?!v?\d+$).*\d/.test(value) ? 'code' : undefined;
  if (part !== 'body' || /^\d{1,5}$|^\d{4}-\d\d-/.test(value) || /pass|^operationName$/i.test(name)) return undefined;
  if (/^\S+@\S+$/.test(value) || /(^e-?mail|user_?name|nickname|login|user|handle|phone)$/i.test(name))
    return 'account';
  if (/(name|title|slug|label)$/i.test(name)) return 'name';
  return /(id|code|key|sku|number|ref|reference|url|alias)$/i.test(name) || /^[\w-]*\d[\w-]*$/.test(value)
    ? 'code'
    : undefined;
}

/** Randomizes the last few characters before any domain or extension. Numbers and UUIDs remain valid. */
export function freshValue(value: string, random: RandomStream): string {
  const end = value.search(/@|\.[a-z]+$|$/);
  const stem = value.slice(0, end).padEnd(CHANGED_LENGTH, 'x');
  const changed = stem
    .slice(-CHANGED_LENGTH)
    .replaceAll(/[a-z\d]/gi, (character) =>
      random.pick((ALPHABETS.find((each) => each.includes(character)) ?? ALPHABETS[0]!).split('')),
    );
  return stem.slice(0, -CHANGED_LENGTH) + changed + value.slice(end);
}
