import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { IncrementalCopier } from '../../src/plain-data/incremental-copier.ts';
import { copyData } from '../../src/plain-data/plain-data.ts';

it('produces the same copies as copyData, regardless of what it copied before', async () => {
  // Few keys and values, so that consecutive values have parts in common.
  const data = fc.anything({
    key: fc.constantFrom('a', 'b', '0', '__proto__'),
    values: [fc.constantFrom(0, -0, NaN, 'a', undefined, null)],
    maxKeys: 2,
    withMap: true,
    withSparseArray: true,
  });
  const copiesAlike = fc.property(fc.array(data), (items) => {
    const copier = new IncrementalCopier();
    const values = items.map((item) => ({ item }));
    const copies = values.map((value) => copier.copy(value));
    expect(copies).toStrictEqual(copyData(values));
    expect(JSON.stringify(copies)).toBe(JSON.stringify(values));
  });
  await fc.assert(copiesAlike, { seed: 1, numRuns: 500 });
});

it('shares the unchanged parts with the previous copy, and nothing with the original', () => {
  const copier = new IncrementalCopier();
  const state = { log: [{ term: 1 }, { term: 1 }] };
  const first = copier.copy(state);
  state.log[1]!.term = 2;
  const second = copier.copy(state);
  expect([first.log[1], second.log[1]]).toEqual([{ term: 1 }, { term: 2 }]);
  expect(second.log[0]).toBe(first.log[0]);
  expect(second.log[0]).not.toBe(state.log[0]);
  expect(copier.copy(state)).not.toBe(second);
});

it('rejects an object with inherited fields, and still works afterward', () => {
  const copier = new IncrementalCopier();
  copier.copy({ part: { a: 1, b: {} } });
  expect(() => copier.copy({ part: { a: 2, b: Object.create({ c: 1 }) } })).toThrow('value.part.b is an Object');
  expect(copier.copy({ part: { a: 2, b: {} } })).toEqual({ part: { a: 2, b: {} } });
});
