import { expect, it } from 'vitest';
import { chartHistory } from '../src/chart/chart-file.ts';
import { operationLanes, transactionLanes } from '../src/chart/witness-lanes.ts';
import { checkFile } from '../src/check-file/check-file.ts';

/** Charts the operations. They run one after another unless they specify their own times. */
function chartOf(operations: object[]) {
  const lines = operations.map((fields, at) => ({
    client: 1,
    key: 'x',
    invoked: 10 * at + 1,
    returned: 10 * at + 5,
    ...fields,
  }));
  const text = lines.map((line) => JSON.stringify(line)).join('\n');
  const chart = chartHistory(text, checkFile(text));
  return { ...chart, bars: chart.lanes.flatMap(({ bars }) => bars) };
}

const write = (value: number) => ({ f: 'write', value });
const read = (result: number) => ({ f: 'read', result });
const writes = (count: number) => Array.from({ length: count }, (_, value) => write(value));

it('a linearizable history shows a legal order, with the state after each operation', () => {
  expect(chartOf([write(1), { ...read(2), returned: 99 }, { ...write(2), client: 2 }])).toMatchObject({
    lanes: [{ name: 'client 1' }, { name: 'client 2' }],
    bars: [
      { role: 'ordered', place: 1, stateAfter: '1' },
      { role: 'ordered', place: 3, from: 11, to: 99 },
      { role: 'ordered', place: 2, stateBefore: '1', stateAfter: '2' },
    ],
    statesMet: [],
    notes: [],
  });
});

it('a stale read is blocked, and the chart shows the state it could have seen', () => {
  const { bars, statesMet } = chartOf([write(1), write(2), { ...read(3), client: 2, returned: 99 }, read(1), write(3)]);
  expect(bars.map(({ role }) => role)).toEqual(['ordered', 'ordered', 'blocked', 'later', 'open']);
  expect([statesMet, bars[2]!.isWitness]).toEqual([['2'], true]);
});

it('only the largest independent part is shown', () => {
  const { bars, notes } = chartOf([{ ...write(7), key: 'y' }, write(1), read(1)]);
  expect([bars.length, notes]).toEqual([2, ['The history has 2 independent parts. The largest is shown.']]);
});

it('a long history is cut to 400 operations, ending 8 after the blocked one', () => {
  const { bars, notes } = chartOf([...writes(450), read(1), ...writes(20)]);
  expect([bars.length, bars.at(-9)!.role, notes]).toEqual([400, 'blocked', ['The chart leaves out 71 operations.']]);
});

it('a long Jepsen history shows the whole witness and the 20 operations before it', () => {
  const operations = Array.from({ length: 600 }, (_, id) => ({ id, process: 0, f: 'read', result: id, outcome: 'ok' }));
  const { bars } = operationLanes(operations as never, new Set([50, 590]))[0]!;
  expect([0, -2, -1].map((at) => bars.at(at)!.label)).toEqual(['read 30', 'read 429', 'read 590']);
  expect(bars.filter(({ isWitness }) => isWitness).map(({ id }) => id)).toEqual([50, 590]);
});

it('transactions without timestamps are shown in session order', () => {
  const untimed = { session: 1, steps: [], invokedOrder: -Infinity, returnedOrder: Infinity };
  const timed = { id: 3, session: 2, steps: [], invokedOrder: 4, returnedOrder: 6 };
  const lanes = transactionLanes([{ ...untimed, id: 1 }, { ...untimed, id: 2 }, timed] as never, new Set());
  expect(lanes.map(({ bars }) => bars.map(({ from, to }) => `${from}..${to}`))).toEqual([['0..8', '10..18'], ['4..6']]);
});
