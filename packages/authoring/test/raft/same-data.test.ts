import { expect, it } from 'vitest';
import { isSameData } from '../../src/raft/same-data.ts';

it.each<[unknown, unknown, boolean]>([
  [NaN, NaN, true],
  [{ a: 1, b: [2] }, { b: [2], a: 1 }, true],
  [{ a: 1 }, { a: 1, b: undefined }, true],
  [new Map([[1, 2]]), new Map([[1, 2]]), true],
  [1, '1', false],
  [1, {}, false],
  [null, {}, false],
  [[], {}, false],
  [[1], [1, 2], false],
  [[1, 2], [1, 3], false],
  [{ a: 1 }, { a: 1, b: null }, false],
  [{ a: 1, b: 2 }, { a: 1, b: 3 }, false],
])('%o and %o are the same log entry: %s', (one, other, isSame) => {
  expect([isSameData(one, other), isSameData(other, one)]).toEqual([isSame, isSame]);
});
