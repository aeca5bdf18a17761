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

/** Declares the counter and runs the next statement once. Unlike a block, it doesn't need a closing brace. */
const DECLARATION = `for(let ${COUNT}=0;${COUNT}===0;${COUNT}=1)`;
/** Includes a `typeof` guard because a program might evaluate a function's source where `CHECK_LOOP` is undefined. */
const IS_DUE = `++${COUNT}%${CHECK_EVERY}===0&&typeof ${CHECK_LOOP}==="function"`;

const insert = (at: number, text: string): Wrap => ({ start: at, end: at, before: text, after: '' });

/** Returns the instrumented code. It contains a syntax error if `findLoops` mistook something else for a loop. */
export function addLoopCounters(code: string): string {
  // V8 would warn that a counter isn't valid asm.js.
  if (!/\b(?:for|while)\s*\(/.test(code) || code.includes('use asm')) return code;
  const wraps = findLoops(code).flatMap(({ start, condition, hasCondition }) => [
    insert(start, DECLARATION),
    insert(condition, `${IS_DUE}&&${CHECK_LOOP}(${COUNT}),${hasCondition ? '' : 'true'}`),
  ]);
  return applyWraps(code, wraps);
}
