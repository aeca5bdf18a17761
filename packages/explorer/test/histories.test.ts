import { expect, it } from 'vitest';
import { Histories } from '../src/histories.ts';
import type { HistoryStep } from '../src/node-run.ts';

/** Returns a history's number. In `steps`, `1(` starts client 1's operation, `1)` completes it and `1?` abandons it. */
function numberOf(histories: Histories, steps: string): number {
  return steps.split(' ').reduce((history, [client, sign]) => {
    const id = Number(client);
    const step: HistoryStep =
      sign === '('
        ? { kind: 'invoke', id, operation: 'read' }
        : { kind: 'end', id, outcome: sign === ')' ? 'ok' : 'unknown', result: id };
    return histories.continue(history, id, [step]);
  }, 0);
}

it.each([
  ['1( 2(', '2( 1(', true],
  ['1( 2( 1) 2)', '2( 1( 2) 1)', true],
  ['1( 1? 2(', '2( 1( 1?', true],
  ['1( 1) 2(', '1( 2( 1)', false],
  ['1( 1) 2( 2)', '2( 2) 1( 1)', false],
  ['1( 1?', '1(', false],
])('"%s" and "%s" count as one history: %s', (one, other, isSame) => {
  const histories = new Histories(0);
  expect(numberOf(histories, one) === numberOf(histories, other)).toBe(isSame);
});

it('orders concurrent calls by client, and records a return only for known outcomes', () => {
  const histories = new Histories(50);
  expect(histories.operationsOf(numberOf(histories, '3( 2( 3) 2? 1('))).toMatchObject([
    { client: 2, outcome: 'unknown', invokedOrder: 1, returnedOrder: 0 },
    { client: 3, outcome: 'ok', invokedOrder: 2, returnedOrder: 3, result: 3, returnedAtMicros: 50 },
    { client: 1, outcome: 'open', invokedOrder: 4, returnedOrder: 0 },
  ]);
});
