import { expect, it } from 'vitest';
import { renumberNodes } from '../src/simpler-plan.ts';

it('a fault whose empty list means all nodes survives a change to the cluster', () => {
  const fault = { kind: 'one-way-partition', from: [], to: [2], at: 1, until: 2 } as const;
  const { faults } = renumberNodes({ settings: null, faults: [fault] }, ['n1', 'n2', 'n3'], ['n1', 'n2']);
  expect(faults).toEqual([{ ...fault, to: [1] }]);
});
