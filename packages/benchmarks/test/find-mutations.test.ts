import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { findMutations, instrument, newMutant } from '../src/mutations/find-mutations.ts';

const SOURCE = 'function count(to) { let i = 0; while (i < to) i += 1; return i; } count(3);';

it('instrumented code has one mutation at a time, and stops an endless loop', () => {
  const code = instrument(SOURCE, [...findMutations(SOURCE).entries()]);
  const run = (active: number): unknown =>
    runInNewContext(code, { mutant: { ...newMutant(), active, iterationsLeft: 100 } });
  expect(findMutations(SOURCE).map(({ replacement }) => replacement)).toEqual(['1', '(i) <= (to)', '2', null]);
  expect([-1, 0, 1, 2].map(run)).toEqual([3, 3, 4, 4]);
  expect(() => run(3)).toThrow('endless loop');
});

it('a run of correct code tells which mutations would have made a difference', () => {
  const source = "function sign(x) { if (x < 0) return 'minus'; return 'plus'; } sign(5);";
  const mutations = findMutations(source);
  const mutant = newMutant();
  runInNewContext(instrument(source, [...mutations.entries()]), { mutant });
  const irrelevant = mutations.filter((_, number) => !mutant.relevant.has(number));
  expect(irrelevant.map(({ replacement }) => replacement)).toEqual(['(x) <= (0)', 'false']);
});
