import { expect, it } from 'vitest';
import { countFittingWorkers } from '../src/seeds/worker-memory.ts';

const GIGABYTE = 2 ** 30;

it('allows few workers for a large application, many for a small service, and always at least one', () => {
  expect(countFittingWorkers(GIGABYTE, 16 * GIGABYTE)).toBe(3);
  expect(countFittingWorkers(GIGABYTE / 10, 16 * GIGABYTE)).toBeGreaterThan(32);
  expect(countFittingWorkers(GIGABYTE, 2 * GIGABYTE)).toBe(1);
});
