/**
 * SCAN, HSCAN, SSCAN and ZSCAN. Elements are in the order of their hashes, and a cursor is the hash of the next element.
 * An iteration therefore returns every element that exists from its start to its end, whatever else changes meanwhile.
 */
import { parseInteger, syntaxError } from './arguments.ts';
import { matchesGlob } from './glob.ts';
import { RedisError, type Reply } from './reply.ts';

interface ScanOptions {
  readonly glob: string;
  readonly count: number;
  readonly type: string | undefined;
}

function parseScanOptions(words: readonly string[]): ScanOptions {
  let [glob, count, type] = ['*', 10, undefined as string | undefined];
  for (let at = 0; at < words.length; at += 2) {
    const [name, value] = [words[at]!.toUpperCase(), words[at + 1]];
    if (value === undefined) throw syntaxError();
    if (name === 'MATCH') glob = value;
    else if (name === 'TYPE') type = value.toLowerCase();
    else if (name === 'COUNT') count = parseInteger(value);
    else throw syntaxError();
    if (count < 1) throw syntaxError();
  }
  return { glob, count, type };
}

/** FNV-1a, in 32 bits. Not 0, which is the cursor for the start. */
function hash(text: string): number {
  let value = 0x811c9dc5;
  for (let at = 0; at < text.length; at += 1) value = Math.imul(value ^ text.charCodeAt(at), 0x01000193);
  return value >>> 0 || 1;
}

/** Returns the next cursor and the elements up to there. */
function scan<Element>(
  elements: readonly Element[],
  keyOf: (element: Element) => string,
  cursor: string,
  count: number,
): readonly [next: string, elements: readonly Element[]] {
  if (!/^\d+$/.test(cursor)) throw new RedisError('ERR invalid cursor');
  const rest = elements
    .map((element) => [hash(keyOf(element)), element] as const)
    .filter(([position]) => position >= Number(cursor))
    .toSorted(([a], [b]) => a - b);
  const next = rest.slice(count).find(([position]) => position !== rest[count - 1]![0])?.[0];
  const page = next === undefined ? rest : rest.filter(([position]) => position < next);
  return [String(next ?? 0), page.map(([, element]) => element)];
}

/** `typeOf` returns the type of a key, for the option TYPE. */
export function scanKeys(
  keys: readonly string[],
  typeOf: (key: string) => string,
  cursor: string,
  words: readonly string[],
): Reply {
  const { glob, count, type } = parseScanOptions(words);
  const [next, page] = scan(keys, (key) => key, cursor, count);
  return [next, page.filter((key) => matchesGlob(glob, key) && (type === undefined || typeOf(key) === type))];
}

/** Scans the members of a set, or the entries of a hash or sorted set, which have two parts. */
export function scanCollection<Element extends string | readonly string[]>(
  elements: readonly Element[],
  keyOf: (element: Element) => string,
  cursor: string,
  words: readonly string[],
): Reply {
  const { glob, count, type } = parseScanOptions(words);
  if (type !== undefined) throw syntaxError();
  const [next, page] = scan(elements, keyOf, cursor, count);
  return [next, page.filter((element) => matchesGlob(glob, keyOf(element))).flat()];
}
