/**
 * Groups Redis keys into tables, one per pattern such as `cart:*`. Expiring keys are read separately, because caches,
 * locks and rate limits depend on timing even in a correct program.
 */
import type { Row, Tables } from '@barksim/services/internal';

export interface StoredKey {
  readonly database: number;
  readonly key: string;
  /** The result of the TYPE command. */
  readonly type: string;
  /** The contents, as Latin-1 strings. Names and values alternate in hashes, sorted sets and stream entries. */
  readonly words: readonly string[];
}

/** Matches key segments that look like ids, because they contain a digit or an `@`, or are very long. */
const ID = /[\d@]|.{20}/;

export function tablesOfKeys(keys: readonly StoredKey[]): Tables {
  const tables = new Map<string, Row[]>();
  for (const { database, key: bytes, type, words } of keys) {
    const key = decode(bytes);
    const name = key.replaceAll(/[^:/]+/g, (part) => (ID.test(part) ? '*' : part));
    const table = tables.getOrInsert(name, []);
    for (const row of rowsOf(type, words.map(decode))) table.push({ key, ...(database > 0 && { database }), ...row });
  }
  return Object.fromEntries(tables);
}

function rowsOf(type: string, words: readonly string[]): Row[] {
  const pairs = words.flatMap((word, at) => (at % 2 === 0 ? [[word, words[at + 1]!] as const] : []));
  if (type === 'zset') return pairs.map(([member, score]) => ({ member, score }));
  if (type !== 'hash' && type !== 'stream') return words.map((word) => ({ value: word }));
  // A hash is either a record or a map keyed by id.
  if (type === 'hash' && pairs.every(([field]) => !ID.test(field))) return [{ value: Object.fromEntries(pairs) }];
  return pairs.map(([field, value]): Row => (ID.test(field) ? { field, value } : { value: { [field]: value } }));
}

/** Decodes UTF-8, or returns the bytes unchanged if they aren't valid UTF-8. */
function decode(bytes: string): string {
  const text = Buffer.from(bytes, 'latin1').toString();
  return text.includes('\uFFFD') ? bytes : text;
}
