import { expect, it } from 'vitest';
import { chooseFaults, inOrder, type Trial } from '../../src/serial-runs/choose-trials.ts';
import type { Survey } from '../../src/serial-runs/survey.ts';

const pair = (rank: number): Trial => ({ examples: [], spare: [], rank });
const fault = (rank: number): Trial => ({ ...pair(rank), fault: { kind: 'crash', nodes: [0] } });

it('tries the faults in the middle of a mail last', () => {
  const kinds = ['SET to redis', 'EHLO to mail', 'RCPT to mail', 'DATA to mail'];
  const calls = kinds.map((kind) => ({ kind, medium: 'stream', occurrence: 1 }));
  const survey = { candidates: [{ example: {}, writes: true, calls }] } as unknown as Survey;
  const trials = inOrder(chooseFaults(survey));
  expect([trials[0]!.fault, trials.at(-1)!.fault]).toMatchObject([{ call: 'EHLO to mail' }, { call: 'RCPT to mail' }]);
});

it('lets pairs and faults of one rank take turns', () => {
  expect(inOrder([pair(1), pair(0), pair(0), fault(0)])).toEqual([pair(0), fault(0), pair(0), pair(1)]);
});
