import { expect, it } from 'vitest';
import { countFittingWorkers } from '../src/seeds/worker-memory.ts';

const GIGABYTE = 2 ** 30;

it('a large product gets few workers, a small service many, and any scenario at least one', () => {
  expect(countFittingWorkers(GIGABYTE, 16 * GIGABYTE)).toBe(3);
  expect(countFittingWorkers(GIGABYTE / 10, 16 * GIGABYTE)).toBeGreaterThan(32);
  expect(countFittingWorkers(GIGABYTE, 2 * GIGABYTE)).toBe(1);
});
