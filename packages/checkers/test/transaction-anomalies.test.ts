import { describe, expect, it } from 'vitest';
import { checkListAppend, checkReadWriteRegister } from '../src/transactions/check-anomalies.ts';
import type { Transaction, TransactionStep } from '../src/transactions/transaction.ts';

type Script = readonly [
  session: number,
  invoked: number,
  returned: number,
  steps: string,
  outcome?: Transaction['outcome'],
];

/**
 * Parses steps such as `a x 1` (append), `w x 1` (write), and `r x 1,2` or `r x 1` (read). `r x -` is a read of the
 * initial value.
 */
function transactionsOf(scripts: readonly Script[], isList: boolean): Transaction[] {
  return scripts.map(([session, invokedOrder, returnedOrder, text, outcome = 'committed'], id) => ({
    id,
    session,
    outcome,
    invokedOrder,
    returnedOrder: outcome === 'committed' ? returnedOrder : Infinity,
    steps: text.split('; ').map((step): TransactionStep => {
      const [f, key, value = '-'] = step.split(' ') as [string, string, string?];
      if (f !== 'r') return { f: f === 'a' ? 'append' : 'w', key, value: Number(value) };
      if (outcome !== 'committed') return { f: 'r', key, value: undefined };
      if (isList) return { f: 'r', key, value: value === '-' ? [] : value.split(',').map(Number) };
      return { f: 'r', key, value: value === '-' ? null : Number(value) };
    }),
  }));
}

function anomaliesOfLists(...scripts: Script[]): string[] {
  return [...new Set(checkListAppend(transactionsOf(scripts, true)).anomalies.map(({ name }) => name))];
}

function anomaliesOfRegisters(...scripts: Script[]): string[] {
  return [...new Set(checkReadWriteRegister(transactionsOf(scripts, false)).anomalies.map(({ name }) => name))];
}

describe('a value that was written twice', () => {
  it('makes the verdict unknown', () => {
    const registers = transactionsOf(
      [
        [0, 1, 2, 'w x 1'],
        [1, 3, 4, 'w x 2'],
        [2, 5, 6, 'w x 1'],
        [3, 7, 8, 'r x 1'],
      ],
      false,
    );
    expect(checkReadWriteRegister(registers)).toMatchObject({
      verdict: 'unknown',
      reason: expect.stringContaining('op0 and op2 both write 1 to "x"'),
    });
    const lists = transactionsOf(
      [
        [0, 1, 2, 'a x 1'],
        [1, 3, 4, 'a x 1'],
      ],
      true,
    );
    expect(checkListAppend(lists)).toMatchObject({
      verdict: 'unknown',
      reason: expect.stringContaining('op0 and op1 both write 1 to "x"'),
    });
  });
});

describe('list-append', () => {
  it('has no anomaly if the history is correct', () => {
    expect(
      anomaliesOfLists([0, 1, 2, 'a x 1; r x 1'], [1, 3, 4, 'r x 1; a x 2; r x 1,2'], [0, 5, 6, 'r x 1,2']),
    ).toEqual([]);
  });

  it.each<[string, Script[]]>([
    [
      'G0',
      [
        [0, 1, 9, 'a x 1; a y 1'],
        [1, 1, 9, 'a x 2; a y 2'],
        [2, 1, 9, 'r x 1,2'],
        [3, 1, 9, 'r y 2,1'],
      ],
    ],
    [
      'G1a',
      [
        [0, 1, 9, 'a x 1', 'aborted'],
        [1, 1, 9, 'r x 1'],
      ],
    ],
    [
      'G1b',
      [
        [0, 1, 9, 'a x 1; a x 2'],
        [1, 1, 9, 'r x 1'],
      ],
    ],
    [
      'G1c',
      [
        [0, 1, 9, 'a x 1; r y 1'],
        [1, 1, 9, 'a y 1; r x 1'],
      ],
    ],
    [
      'G-single',
      [
        [0, 1, 9, 'a x 1; a y 1'],
        [1, 1, 9, 'r x 1; r y -'],
      ],
    ],
    [
      'G-nonadjacent',
      [
        [0, 1, 9, 'a x 1'],
        [1, 1, 9, 'a y 1'],
        [2, 1, 9, 'r x 1; r y -'],
        [3, 1, 9, 'r x -; r y 1'],
        [4, 1, 9, 'r x 1; r y 1'],
      ],
    ],
    [
      'G2-item',
      [
        [0, 1, 9, 'r x -; a y 1'],
        [1, 1, 9, 'r y -; a x 1'],
      ],
    ],
    [
      'lost-update',
      [
        [0, 1, 9, 'r x -; a x 1'],
        [1, 1, 9, 'r x -; a x 2'],
        [2, 1, 9, 'r x 1,2'],
      ],
    ],
    ['internal', [[0, 1, 9, 'a x 1; r x -']]],
    [
      'internal',
      [
        [0, 1, 3, 'a x 1'],
        [1, 4, 9, 'r x 1; a x 2; r x 2'],
      ],
    ],
    ['future-read', [[0, 1, 9, 'r x 1; a x 1']]],
    [
      'duplicate-elements',
      [
        [0, 1, 9, 'a x 1'],
        [1, 1, 9, 'r x 1,1'],
      ],
    ],
    [
      'incompatible-order',
      [
        [0, 1, 9, 'a x 1'],
        [1, 1, 9, 'a x 2'],
        [2, 1, 9, 'r x 1,2'],
        [3, 1, 9, 'r x 2'],
      ],
    ],
    ['garbage-read', [[0, 1, 9, 'r x 7']]],
    [
      'dirty-update',
      [
        [0, 1, 9, 'a x 1', 'aborted'],
        [1, 1, 9, 'a x 2'],
        [2, 1, 9, 'r x 1,2'],
      ],
    ],
    [
      'G-single-realtime',
      [
        [0, 1, 2, 'a x 1'],
        [1, 3, 4, 'r x -'],
      ],
    ],
    [
      'G-single-process',
      [
        [0, 1, Infinity, 'a x 1'],
        [0, 3, 4, 'r x -'],
        [1, 1, 9, 'r x 1'],
      ],
    ],
    [
      'G0-realtime',
      [
        [0, 3, 4, 'a x 1'],
        [1, 1, 2, 'a x 2'],
        [2, 5, 6, 'r x 1,2'],
      ],
    ],
  ])('names %s', (anomaly, scripts) => {
    expect(anomaliesOfLists(...scripts)).toContain(anomaly);
  });

  it('allows an append with an unknown outcome to be visible or not', () => {
    expect(anomaliesOfLists([0, 1, 9, 'a x 1', 'unknown'], [1, 1, 9, 'r x 1'])).toEqual([]);
    expect(anomaliesOfLists([0, 1, 2, 'a x 1', 'unknown'], [1, 3, 9, 'r x -'])).toEqual([]);
  });

  it('is a violation only if the model forbids the anomaly', () => {
    const writeSkew = transactionsOf(
      [
        [0, 1, 9, 'r x -; a y 1'],
        [1, 1, 9, 'r y -; a x 1'],
      ],
      true,
    );
    expect(checkListAppend(writeSkew, { model: 'snapshot-isolation' })).toMatchObject({
      verdict: 'ok',
      strongestPossible: 'snapshot-isolation',
    });
    expect(checkListAppend(writeSkew, { model: 'serializable' }).verdict).toBe('violation');
  });

  it('explains a cycle', () => {
    const [anomaly] = checkListAppend(
      transactionsOf(
        [
          [0, 1, 9, 'a x 1; a y 1'],
          [1, 1, 9, 'r x 1; r y -'],
        ],
        true,
      ),
    ).anomalies;
    expect(anomaly!.transactions.map(({ id }) => id).sort()).toEqual([0, 1]);
    expect(anomaly!.explanation).toMatch(/op1 read "y" without op0's 1; op1 read from op0/);
  });
});

describe('rw-register', () => {
  it.each<[string, Script[]]>([
    [
      'G1a',
      [
        [0, 1, 9, 'w x 1', 'aborted'],
        [1, 1, 9, 'r x 1'],
      ],
    ],
    [
      'G1b',
      [
        [0, 1, 9, 'w x 1; w x 2'],
        [1, 1, 9, 'r x 1'],
      ],
    ],
    [
      'G1c',
      [
        [0, 1, 9, 'w x 1; r y 1'],
        [1, 1, 9, 'w y 1; r x 1'],
      ],
    ],
    [
      'G-single',
      [
        [0, 1, 9, 'w x 1; w y 1'],
        [1, 1, 9, 'r x 1; r y -'],
      ],
    ],
    [
      'G2-item',
      [
        [0, 1, 9, 'r x -; w y 1'],
        [1, 1, 9, 'r y -; w x 1'],
      ],
    ],
    [
      'lost-update',
      [
        [0, 1, 9, 'r x -; w x 1'],
        [1, 1, 9, 'r x -; w x 2'],
      ],
    ],
    ['internal', [[0, 1, 9, 'w x 1; r x 2']]],
  ])('names %s', (anomaly, scripts) => {
    expect(anomaliesOfRegisters(...scripts)).toContain(anomaly);
  });

  it('allows values from before the history, with a note', () => {
    const report = checkReadWriteRegister(transactionsOf([[0, 1, 9, 'r x 3']], false));
    expect(report).toMatchObject({ verdict: 'ok', anomalies: [] });
    expect(report.notes[0]).toMatch(/op0 read "x" = 3, which was never written/);
  });

  it('reports two updates that each read the other', () => {
    const transactions = transactionsOf(
      [
        [0, 1, 9, 'r x 1; w x 2'],
        [1, 1, 9, 'r x 2; w x 1'],
      ],
      false,
    );
    expect(checkReadWriteRegister(transactions).anomalies.map(({ name }) => name)).toContain('G1c');
  });

  it('violates read committed if a transaction reads its own later write', () => {
    const report = checkReadWriteRegister(transactionsOf([[0, 1, 9, 'r x 1; w x 1']], false), {
      model: 'read-committed',
    });
    expect(report).toMatchObject({ verdict: 'violation', anomalies: [{ name: 'future-read' }] });
  });
});
