/**
 * Adds a counter to each loop of a module, so that an endless one ends at the same iteration in every run. The counter is
 * a local variable, which costs next to nothing. The lines of the code stay as they are.
 *
 * `for … of` and `for … in` get none: they end with their collection, or run the loop of a generator.
 */
import { findLoops } from './find-loops.ts';
import { applyWraps, type Wrap } from './wraps.ts';

/** Compiled modules get a `CheckLoop` under this name. */
export const CHECK_LOOP = '__barksim_loop__';
const COUNT = '__barksim_iterations__';

/** Gets the iterations since the loop began. */
export type CheckLoop = (iterations: number) => void;

/** A loop calls `CheckLoop` once in this many iterations. */
const CHECK_EVERY = 1_024;

/** Runs the statement after it once. Unlike a block, it needs no text at the end of that statement. */
const DECLARATION = `for(let ${COUNT}=0;${COUNT}===0;${COUNT}=1)`;
/** A program may send the text of a function to a place that does not know `CHECK_LOOP`. */
const IS_DUE = `++${COUNT}%${CHECK_EVERY}===0&&typeof ${CHECK_LOOP}==="function"`;

const insert = (at: number, text: string): Wrap => ({ start: at, end: at, before: text, after: '' });

/** The result has a syntax error if `findLoops` has taken something else for a loop. */
export function addLoopCounters(code: string): string {
  // V8 would warn that a counter is not asm.js.
  if (!/\b(?:for|while)\s*\(/.test(code) || code.includes('use asm')) return code;
  const wraps = findLoops(code).flatMap(({ start, condition, hasCondition }) => [
    insert(start, DECLARATION),
    insert(condition, `${IS_DUE}&&${CHECK_LOOP}(${COUNT}),${hasCondition ? '' : 'true'}`),
  ]);
  return applyWraps(code, wraps);
}
