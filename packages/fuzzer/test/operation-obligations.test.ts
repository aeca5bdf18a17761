import type { Tested } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { operationObligations } from '../src/obligations/operations.ts';

const client = { boots: 1, operations: { get: { ok: 5 }, put: { failed: 5 } }, requests: {} };
const tested = { nodes: { client: { client } } } as unknown as Tested;

const missing = (hasClients: boolean) =>
  operationObligations(tested, hasClients).flatMap(({ subject, missing }) => (missing === undefined ? [] : subject));

it('a kind of operation that is always refused is untested, if the clients declare a data type', () => {
  expect(missing(true)).toEqual(['put']);
  expect(missing(false)).toEqual([]);
});
