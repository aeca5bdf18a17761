import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { IS_LONG_RUN, sampled, sized } from '../../../testing/test-kit.ts';
import {
  casRegister,
  checkLinearizability,
  counter,
  IMPOSSIBLE,
  keyValue,
  mutex,
  queue,
  register,
  setModel,
  stack,
  type Operation,
  type Specification,
} from '../src/index.ts';
import { checkHistory } from '../src/registers/check-registers.ts';
import { multiRegister } from '../src/models/multi-register.ts';
import type { LinearizabilityVerdict } from '../src/linearizability/check-linearizability.ts';
import { isLinearizableByBruteForce } from './brute-force-linearizability.ts';
import { randomOperations, type OperationRecipe } from './random-operations.ts';

const RUNS = Number(process.env['BRUTE_FORCE_RUNS'] ?? sized(IS_LONG_RUN ? 1_000 : 250, 10_000));

/** A specification that a user might write: the largest number written so far. */
const MAXIMUM: Specification<number> = {
  name: 'maximum',
  functions: ['write', 'read'],
  initial: 0,
  apply: (state, { f, value, result, returnedOrder }) => {
    if (f === 'write') return Math.max(state, value as number);
    return returnedOrder === Infinity || result === state ? state : IMPOSSIBLE;
  },
  isObserver: ({ f }) => f === 'read',
};

const MIXED = [1, '1', 0.5, 0, -(2 ** 30) - 1, true, null, ''];

/** Histories that both `checkHistory` and `checkLinearizability` accept. */
const REGISTERS: readonly (readonly [string, Specification, readonly OperationRecipe[]])[] = [
  [
    'reads and writes of unique values',
    register(),
    [
      { f: 'write', values: 'unique' },
      { f: 'read', results: [null, 1, 2, 3, 4] },
      { f: 'read', results: [null, 1, 2, 3, 4] },
    ],
  ],
  [
    'reads and writes of few values',
    register(),
    [
      { f: 'write', values: [1, 2] },
      { f: 'read', results: [null, 1, 2] },
      { f: 'read', results: [null, 1, 2] },
    ],
  ],
  [
    'reads and writes of values of several types',
    register(''),
    [
      { f: 'write', values: MIXED },
      { f: 'read', results: MIXED },
    ],
  ],
  [
    'compare-and-sets',
    casRegister(0),
    [
      { f: 'write', values: [0, 1, 2] },
      { f: 'read', results: [0, 1, 2] },
      { f: 'cas', values: [0, 1, 2], expected: [0, 1, 2], results: [true, false] },
    ],
  ],
  [
    'compare-and-sets and appends',
    keyValue(),
    [
      { f: 'put', values: ['a', 'b', null] },
      { f: 'get', results: ['a', 'b', 'ab', 'ba', null] },
      { f: 'append', values: ['a', 'b'] },
      { f: 'cas', values: ['a', 'b'], expected: ['a', null], results: [true, false] },
    ],
  ],
  [
    'appends of strings without common prefixes',
    keyValue(),
    [
      { f: 'append', values: ['a', 'b', 'c', 'd'] },
      { f: 'append', values: ['a', 'b', 'c', 'd'] },
      { f: 'get', results: ['a', 'ab', 'abc', 'ba', 'cab', 'b', null] },
    ],
  ],
];

const OTHERS: readonly (readonly [string, Specification, readonly OperationRecipe[]])[] = [
  [
    'multi-register',
    multiRegister(0),
    [
      { f: 'txn', values: [steps('write x 1'), steps('write y 1', 'read x nil'), steps('write x 2', 'write y 2')] },
      { f: 'txn', values: [steps('read x nil')], results: [steps('read x 0'), steps('read x 1'), steps('r x 2')] },
      { f: 'txn', values: [steps('read z nil')], results: [steps('read x 0', 'read y 1'), steps('read z 0')] },
    ],
  ],
  [
    'set that is read as a whole',
    setModel(),
    [
      { f: 'add', values: [1, 2], results: [true, false, null] },
      { f: 'remove', values: [1, 2], results: [true, false, null] },
      { f: 'contains', values: [1, 2], results: [true, false] },
      { f: 'read', results: [[], [1], [2, 1]] },
    ],
  ],
  [
    'set with independent elements',
    setModel(),
    [
      { f: 'add', values: [1, 2] },
      { f: 'remove', values: [1, 2] },
      { f: 'contains', values: [1, 2], results: [true, false] },
    ],
  ],
  [
    'queue',
    queue(),
    [
      { f: 'enqueue', values: [1, 2, 3] },
      { f: 'dequeue', results: [1, 2, 3, null] },
    ],
  ],
  [
    'stack',
    stack(),
    [
      { f: 'push', values: [1, 2, 3] },
      { f: 'pop', results: [1, 2, 3, null] },
    ],
  ],
  ['mutex', mutex(), [{ f: 'acquire' }, { f: 'release' }]],
  ['counter', counter(), [{ f: 'add', values: [1, 2, -1] }, { f: 'increment' }, { f: 'read', results: [0, 1, 2] }]],
  [
    'user-defined specification',
    MAXIMUM,
    [
      { f: 'write', values: [1, 2, 3] },
      { f: 'read', results: [0, 1, 2, 3] },
    ],
  ],
];

/** Parses transaction steps such as `write x 1`. */
function steps(...texts: string[]): unknown {
  return texts.map((text) => {
    const [f, key, value] = text.split(' ');
    return [f, key, value === 'nil' ? null : Number(value)];
  });
}

const KEYS = ['x', 'x', 'x', 'y'];

const CASES = [
  ...REGISTERS.map(([name, ...rest]) => [name, 'checkHistory', checkHistory, ...rest] as const),
  ...[...REGISTERS, ...OTHERS].map(
    ([name, ...rest]) => [name, 'checkLinearizability', checkLinearizability, ...rest] as const,
  ),
];

describe(`brute force confirms the verdicts and witnesses for ${RUNS} random histories`, () => {
  it.each(sampled(CASES, 5))(
    '%s, by %s',
    async (_name, _checker, check, specification, operations) => {
      let linearizable = 0;
      const isCorrect = (history: readonly Operation[], verdict: LinearizabilityVerdict): boolean => {
        if (isLinearizableByBruteForce(history, specification)) return verdict.verdict !== 'violation';
        if (verdict.verdict !== 'violation') return verdict.verdict === 'unknown';
        const { witness, blocked, explanation } = verdict;
        const isProof = witness.includes(blocked) && !isLinearizableByBruteForce(witness, specification);
        return isProof && !explanation.includes('undefined');
      };
      await fc.assert(
        fc.property(randomOperations({ operations, maxOperations: 6, keys: KEYS }), (history) => {
          const verdict = check(history, specification);
          if (verdict.verdict === 'ok') linearizable += 1;
          const limited = check(history, specification, { maxSteps: 1 });
          return verdict.verdict !== 'unknown' && isCorrect(history, verdict) && isCorrect(history, limited);
        }),
        { numRuns: RUNS, seed: 20_261_120 },
      );
      // If nearly all histories got the same verdict, the comparison would prove little.
      expect(linearizable).toBeGreaterThan(RUNS / 50);
      expect(linearizable).toBeLessThan((RUNS * 49) / 50);
    },
    240_000,
  );
});
