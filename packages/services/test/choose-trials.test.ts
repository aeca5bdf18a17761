import { expect, it } from 'vitest';
import { inOrder, type Trial } from '../src/serial-runs/choose-trials.ts';

const pair = (rank: number): Trial => ({ examples: [], rank });
const fault = (rank: number): Trial => ({ ...pair(rank), fault: { kind: 'crash', nodes: [0] } });

it('lets pairs and faults of one rank take turns', () => {
  expect(inOrder([pair(1), pair(0), pair(0), fault(0)])).toEqual([pair(0), fault(0), pair(0), pair(1)]);
});
