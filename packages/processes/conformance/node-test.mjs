// @ts-check
/** The subset of `node:test` that Node's test files use. Tests run sequentially, and a failure exits the process. */
import assert from 'node:assert';
import { mock } from 'node:test';

/** @typedef {(context: object, done: (error?: unknown) => void) => unknown} Body */

export function createNodeTest() {
  /** @type {Promise<unknown>} */
  let previous = Promise.resolve();
  /** @type {object} */
  const context = {
    assert,
    mock,
    /** Runs a subtest, which its parent awaits. @param {readonly any[]} args */
    test: async (...args) => call(findBody(args)),
  };

  /** @param {Body} body */
  const call = (body) =>
    body.length < 2
      ? body(context, () => {})
      : new Promise((resolve, reject) => body(context, (error) => (error ? reject(error) : resolve(undefined))));

  /** @param {readonly any[]} args */
  const test = (...args) => {
    if (args.some((each) => each?.skip)) return undefined;
    previous = previous.then(() => call(findBody(args)));
    return previous;
  };
  /** @param {readonly any[]} args */
  const describe = (...args) => void call(findBody(args));
  return Object.assign(test, { mock, test, it: test, describe, suite: describe });
}

/** @param {readonly any[]} args */
function findBody(args) {
  return /** @type {Body} */ (args.find((each) => typeof each === 'function'));
}
