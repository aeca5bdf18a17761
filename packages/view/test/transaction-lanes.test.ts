import { expect, it } from 'vitest';
import { listTransactionLanes } from '../src/page/transaction-lanes.ts';

const stepOf = (number: number, waits = false) => ({
  story: [{ text: '', transaction: { name: `transaction ${number} from shop`, number, waits } }],
});

it('gives each overlapping transaction a lane, and records when it waits', () => {
  const events = [stepOf(1), stepOf(1), stepOf(2), {}, stepOf(3, true), stepOf(2), stepOf(3)];
  expect(listTransactionLanes(events)).toMatchObject([
    { label: 'T2', steps: [{ position: 2, waits: false }, { position: 5 }] },
    { label: 'T3', steps: [{ position: 4, waits: true }, { position: 6 }] },
  ]);
});
