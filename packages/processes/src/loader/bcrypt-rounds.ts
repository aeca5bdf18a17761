/**
 * Patches bcryptjs to use the password hash cache, even inside a minified bundle. Its loop is kept so that it reads the
 * clock as often as before, but the last iteration does all the work.
 */
import { rememberHash } from '../guest/password-hashes.ts';

/** The name that compiled modules use for `runRounds`. */
export const RUN_ROUNDS = '__barksim_rounds__';

const NAME = String.raw`[\w$]+`;
/** Matches `for (; i < rounds;) {` and its minified forms. */
const HEADER = String.raw`for ?\(; ?(${NAME}) ?< ?(${NAME})(?:; ?\)\s*(?:\{|if ?\()| ?&& ?\()\s*`;
/** Matches `i = i + 1;`. */
const INCREMENT = String.raw`\2 ?(?:\+=|= ?\2 ?\+) ?1[;,]\s*`;
/** Matches `_key(b, P, S); _key(salt, P, S)`. */
const CALLS = String.raw`(${NAME})\((${NAME}), ?(${NAME}, ?${NAME})\)([;,]\s*)\4\((${NAME}), ?\6\)`;
const ROUND = new RegExp(`(${HEADER}${INCREMENT})${CALLS}`, 'g');

/** Patches the code if it contains bcryptjs. Line numbers are preserved. */
export function cacheBcryptRounds(code: string): string {
  if (!code.includes('Illegal number of rounds (4-31)')) return code;
  return code.replace(ROUND, `$1$2===$3&&${RUN_ROUNDS}($4,$3,[$5,$8],[$6])$7void 0`);
}

type Bytes = readonly number[];

/** Runs bcrypt's key expansion rounds, or reuses a cached result. `boxes` holds the Blowfish state to update. */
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
