/**
 * The keys of Redis as tables, one for each pattern such as `cart:*`. Keys that expire are read apart: caches, locks
 * and rate limits depend on timing in a correct program too.
 */
import type { Row, Tables } from '@barksim/services/internal';

export interface StoredKey {
  readonly database: number;
  readonly key: string;
  /** As from the command TYPE. */
  readonly type: string;
  /** One character for each byte. Hashes, sorted sets and the entries of streams have names and values in turns. */
  readonly words: readonly string[];
}

/** A part of a key that has a digit or an address, or is as long as a random id. */
const ID = /[\d@]|.{20}/;

export function tablesOfKeys(keys: readonly StoredKey[]): Tables {
  const tables = new Map<string, Row[]>();
  for (const { database, key: bytes, type, words } of keys) {
    const key = decode(bytes);
    const name = key.replaceAll(/[^:/]+/g, (part) => (ID.test(part) ? '*' : part));
    if (!tables.has(name)) tables.set(name, []);
    for (const row of rowsOf(type, words.map(decode)))
      tables.get(name)!.push({ key, ...(database > 0 && { database }), ...row });
  }
  return Object.fromEntries(tables);
}

function rowsOf(type: string, words: readonly string[]): Row[] {
  const pairs = words.flatMap((word, at) => (at % 2 === 0 ? [[word, words[at + 1]!] as const] : []));
  if (type === 'zset') return pairs.map(([member, score]) => ({ member, score }));
  if (type !== 'hash' && type !== 'stream') return words.map((word) => ({ value: word }));
  // A hash is either a record or a map from ids.
  if (type === 'hash' && pairs.every(([field]) => !ID.test(field))) return [{ value: Object.fromEntries(pairs) }];
  return pairs.map(([field, value]): Row => (ID.test(field) ? { field, value } : { value: { [field]: value } }));
}

/** Bytes that are not UTF-8 stay as they are. */
function decode(bytes: string): string {
  const text = Buffer.from(bytes, 'latin1').toString();
  return text.includes('\uFFFD') ? bytes : text;
}
