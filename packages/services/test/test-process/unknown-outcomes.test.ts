import { expect, it } from 'vitest';
import { isNetworkError } from '../../src/test-process/unknown-outcomes.ts';

/** The parser of undici gives its errors no code. */
const parserError = (data: string) => new TypeError('terminated', { cause: Object.assign(new Error(), { data }) });

it('a response that ends too early is a network error, and one with invalid bytes is not', () => {
  expect([isNetworkError(parserError('')), isNetworkError(parserError('not http'))]).toEqual([true, false]);
});
