// @ts-check
/** Runs the steps of `npm run rewrite` side by side. */

/** @import { Step } from './steps.mjs' */

/**
 * Runs each step once those that it waits for have ended. A step runs even if one of them failed, so that a single
 * rewrite lists everything that was lost, but it then isn't complete, because its input will change again.
 *
 * @param {readonly Step[]} steps
 * @param {object} options
 * @param {number} options.lanes the maximum number of steps at a time
 * @param {AbortSignal} options.signal keeps further steps from starting
 * @param {(step: Step) => Promise<boolean>} options.run returns whether the step succeeded
 * @param {(step: Step) => void} options.onComplete
 */
export async function runSteps(steps, { lanes, signal, run, onComplete }) {
  const waiting = new Set(steps);
  /** @type {Map<Step, Promise<void>>} */
  const running = new Map();
  const incomplete = new Set(steps);

  /** @param {Step} step */
  async function finish(step) {
    const hasSucceeded = await run(step);
    running.delete(step);
    if (!hasSucceeded || dependsOn(step, [...incomplete])) return;
    incomplete.delete(step);
    onComplete(step);
  }

  for (;;) {
    const next = [...waiting].find((step) => !dependsOn(step, [...waiting, ...running.keys()]));
    if (next !== undefined && running.size < lanes && !signal.aborted) {
      waiting.delete(next);
      running.set(next, finish(next));
    } else if (running.size > 0) await Promise.race(running.values());
    else return;
  }
}

/** @type {(step: Step, others: readonly Step[]) => boolean} */
function dependsOn({ after = [] }, others) {
  return others.some(({ name }) => after.includes(name));
}
