import { parseTaggedJson } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { encode } from '../src/plain-data.ts';

it.each([
  [{ a: [1, null, 'x'], b: { c: undefined } }],
  [new Map<unknown, unknown>([[1, new Set(['a', -0])]])],
  [[NaN, Infinity, -Infinity, 1.5, true]],
])('%o survives a round trip', (value) => {
  expect(parseTaggedJson(encode(value))).toEqual(value);
});

it('distinguishes values that JSON conflates', () => {
  const texts = [undefined, null, NaN, 'NaN', 0, -0, [], {}, new Map(), new Set()].map(encode);
  expect(new Set(texts).size).toBe(texts.length);
});
