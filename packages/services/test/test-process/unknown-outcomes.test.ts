import { expect, it } from 'vitest';
import { isNetworkError } from '../../src/test-process/unknown-outcomes.ts';

/** undici's parser errors don't have a code. */
const parserError = (data: string) => new TypeError('terminated', { cause: Object.assign(new Error(), { data }) });

it('a truncated response is a network error, but a malformed one is not', () => {
  expect([isNetworkError(parserError('')), isNetworkError(parserError('not http'))]).toEqual([true, false]);
});
