import { expect, it } from 'vitest';
import { outcomeOfReply } from '../../src/index.ts';

it.each([
  [{ status: 201 }, 'success'],
  [{ status: 101 }, 'success'],
  [{ status: 304 }, 'success'],
  [{ status: 200, body: '{"errors":[]}' }, 'success'],
  [{ status: 200, body: '{"errors":3}' }, 'success'],
  [{ status: 200, body: '{"job":{"errors":["late"]}}' }, 'success'],
  [{ status: 200, body: 'no "errors" today' }, 'success'],
  [{ status: 302 }, 'redirect'],
  [{ status: 401 }, 'refusal'],
  [{ status: 200, body: '{"errors":[{"message":"unknown field"}]}' }, 'refusal'],
  [{ status: 200, body: '{"orders":3,"errors":{"count":0}}' }, 'success'],
  [{ status: 200, grpcStatus: '12' }, 'refusal'],
  [{ status: 429 }, 'undecided'],
  [{ status: 503 }, 'undecided'],
  [{ status: 200, grpcStatus: '14' }, 'undecided'],
])('the outcome of %j is %s', (reply, outcome) => {
  expect(outcomeOfReply(reply)).toBe(outcome);
});
