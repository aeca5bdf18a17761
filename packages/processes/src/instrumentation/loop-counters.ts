/**
 * Adds a counter to each loop in a module, so that an infinite loop is stopped at the same iteration in every run. The
 * counter is a local variable, which costs next to nothing. Line numbers are preserved.
 *
 * `for … of` and `for … in` don't need one: they iterate over a finite collection, or a generator with its own loop.
 */
import { findLoops } from './find-loops.ts';
import { applyWraps, type Wrap } from './wraps.ts';

/** The name that compiled modules use for the `CheckLoop` callback. */
export const CHECK_LOOP = '__barksim_loop__';
const COUNT = '__barksim_iterations__';

/** Called with the number of iterations since the loop began. */
export type CheckLoop = (iterations: number) => void;

/** The number of iterations between calls to `CheckLoop`. */
const CHECK_EVERY = 1_024;

/** Goes in front of a loop to declare its counter. This `for` runs once and, unlike a block, needs no closing brace. */
const DECLARATION = `for(let ${COUNT}=0;${COUNT}===0;${COUNT}=1)`;
/** Counts an iteration. The `typeof` guard is for function source that is evaluated outside its module. */
const IS_DUE = `++${COUNT}%${CHECK_EVERY}===0&&typeof ${CHECK_LOOP}==="function"`;

const insert = (at: number, text: string): Wrap => ({ start: at, end: at, before: text, after: '' });

/** Adds an iteration counter to each loop. The result won't parse if `findLoops` mistook something for a loop. */
export function addLoopCounters(code: string): string {
  // V8 would warn that a counter isn't valid asm.js.
  if (!/\b(?:for|while)\s*\(/.test(code) || code.includes('use asm')) return code;
  const wraps = findLoops(code).flatMap(({ start, condition, hasCondition }) => [
    insert(start, DECLARATION),
    insert(condition, `${IS_DUE}&&${CHECK_LOOP}(${COUNT}),${hasCondition ? '' : 'true'}`),
  ]);
  return applyWraps(code, wraps);
}
