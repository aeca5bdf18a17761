/**
 * Lets bcryptjs use the cache of password hashes, also inside a minified bundle. Its loop stays, and reads the clock as
 * often as before. The last iteration does the work of all.
 */
import { rememberHash } from '../guest/password-hashes.ts';

/** Compiled modules get `runRounds` under this name. */
export const RUN_ROUNDS = '__barksim_rounds__';

/** Matches `i < rounds;) { i = i + 1; _key(b, P, S); _key(salt, P, S)`. */
const ROUND =
  /(for ?\(; ?([\w$]+) ?< ?([\w$]+)(?:; ?\)\s*(?:\{|if ?\()| ?&& ?\()\s*\2 ?(?:\+=|= ?\2 ?\+) ?1[;,]\s*)([\w$]+)\(([\w$]+), ?([\w$]+, ?[\w$]+)\)([;,]\s*)\4\(([\w$]+), ?\6\)/g;

/** The lines of the code stay as they are. */
export function cacheBcryptRounds(code: string): string {
  if (!code.includes('Illegal number of rounds (4-31)')) return code;
  return code.replace(ROUND, `$1$2===$3&&${RUN_ROUNDS}($4,$3,[$5,$8],[$6])$7void 0`);
}

type Bytes = readonly number[];

/** Calls `expand` with each key in each round. It changes only the boxes. */
export function runRounds(
  expand: (key: Bytes, ...boxes: Int32Array[]) => void,
  rounds: number,
  keys: readonly Bytes[],
  boxes: Int32Array[],
): void {
  const results = rememberHash([RUN_ROUNDS, rounds, keys, [...boxes[0]!]], () => {
    for (let round = 0; round < rounds; round += 1) for (const key of keys) expand(key, ...boxes);
    return boxes.map((box) => box.slice());
  });
  for (const [at, box] of boxes.entries()) box.set(results[at]!);
}
