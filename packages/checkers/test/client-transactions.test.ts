import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { findFirstViolation } from '../src/check-prefixes.ts';
import type { Operation } from '../src/history/operation.ts';
import { checkTransactions, LIST_TRANSACTIONS } from '../src/transactions/client-transactions.ts';
import { TRANSACTION_LEVELS, type TransactionLevel } from '../src/transactions/consistency-models.ts';

type Script = readonly [client: number, invoked: number, returned: number, steps: string];

/** Parses steps such as `x+1` (append) and `x=1,2` (read). A transaction that returns at Infinity timed out. */
function operationsOf(scripts: readonly Script[]): Operation[] {
  return scripts.map(([client, invokedOrder, returnedOrder, text], id) => {
    const steps = text.split(' ').map((step) => {
      const values = step.slice(2).split(',').filter(Boolean).map(Number);
      return step[1] === '+' ? ['append', step[0], values[0]] : ['r', step[0], values];
    });
    return { id, client, f: 'txn', value: steps, result: steps, invokedOrder, returnedOrder };
  });
}

function check(scripts: readonly Script[], level: TransactionLevel = 'strict-serializable') {
  return findFirstViolation(operationsOf(scripts), (prefix) => checkTransactions(prefix, [], level));
}

const levelsThatForbid = (scripts: readonly Script[]): TransactionLevel[] =>
  TRANSACTION_LEVELS.filter((level) => check(scripts, level).verdict === 'violation');

// prettier-ignore
it.each<[string, Script[], TransactionLevel[]]>([
  ['a late commit', [[0, 0, Infinity, 'x+1'], [0, 2, 3, 'x+2'], [1, 4, 5, 'x=2,1']], []],
  ["a client's overlapping transactions", [[0, 0, 3, 'x+1'], [0, 1, 2, 'x=']], []],
  ['a lost write', [[0, 0, 1, 'x+1'], [1, 2, 3, 'x=']], ['strict-serializable', 'strong-snapshot-isolation']],
  [
    "a client's own lost write",
    [[0, 0, 1, 'x+1'], [0, 2, 3, 'x=']],
    TRANSACTION_LEVELS.filter((level) => level.startsWith('str')),
  ],
  [
    "a client's own lost write, during another of its transactions",
    [[0, 0, 1, 'x+1'], [0, 2, 9, 'y='], [0, 3, 4, 'x=']],
    TRANSACTION_LEVELS.filter((level) => level.startsWith('str')),
  ],
  [
    'write skew',
    [[0, 0, 3, 'x= y+1'], [1, 1, 2, 'y= x+1']],
    ['strict-serializable', 'strong-session-serializable', 'serializable'],
  ],
  [
    'half of a transaction that timed out',
    [[0, 0, Infinity, 'x+1 y+1'], [1, 2, 3, 'x=1 y=']],
    TRANSACTION_LEVELS.filter((level) => level !== 'read-committed'),
  ],
])('knows which levels forbid %s', (_what, scripts, levels) => {
  expect(levelsThatForbid(scripts)).toEqual(levels);
});

it('reports the first impossible response, and skips the transactions in between', () => {
  const between = Array.from({ length: 50 }, (_, at): Script => [1, 2 * at + 2, 2 * at + 3, `y+${at}`]);
  const verdict = check([[0, 0, 1, 'x+1'], ...between, [2, 200, 201, 'x='], [2, 202, 203, 'x=7']]);
  expect(verdict).toMatchObject({ blocked: { id: 51 }, witness: [{ id: 0 }, { id: 51 }] });
  expect(verdict).toHaveProperty('explanation', expect.stringContaining(`op51 read "x" without op0's 1`));
});

it("doesn't skip a transaction whose appends are split up", () => {
  const verdict = check([
    [0, 0, 9, 'x+1'],
    [1, 0, 9, 'x+2 x+3'],
    [2, 0, 9, 'x+4'],
    [3, 10, 11, 'x=2,4,1,3'],
  ]);
  expect(verdict).toHaveProperty('explanation', expect.stringContaining("op1's 2 before"));
});

it.each([[[]], [[['r', 'y', []]]], [[['r', 'x', 7]]], [null]])('rejects the reply %j to a read of x', (result) => {
  const [operation] = operationsOf([[0, 0, 1, 'x=']]);
  expect(() => LIST_TRANSACTIONS.validate!({ ...operation!, result })).toThrow('expected the steps');
});

const STEP = fc.record({ key: fc.constantFrom('x', 'y'), isRead: fc.boolean() });
const PLANNED = fc.record({
  steps: fc.array(STEP, { minLength: 1, maxLength: 3 }),
  earlierBy: fc.nat(30),
  laterBy: fc.nat(30),
  fate: fc.constantFrom('answered', 'answered', 'committed silently', 'dropped'),
});

it('passes any serial execution, with overlapping calls and timeouts', async () => {
  const passes = fc.property(fc.array(PLANNED, { maxLength: 12 }), (planned) => {
    const lists = { x: [] as number[], y: [] as number[] };
    const scripts = planned.map(({ steps, earlierBy, laterBy, fate }, at): Script => {
      const texts = steps.map(({ key, isRead }, place) => {
        if (isRead) return `${key}=${lists[key].join()}`;
        if (fate !== 'dropped') lists[key].push(10 * at + place);
        return `${key}+${10 * at + place}`;
      });
      return [at, 10 * at - earlierBy, fate === 'answered' ? 10 * at + laterBy + 1 : Infinity, texts.join(' ')];
    });
    expect(check(scripts)).toEqual({ verdict: 'ok' });
  });
  await fc.assert(passes, { numRuns: 300, seed: 1 });
});
