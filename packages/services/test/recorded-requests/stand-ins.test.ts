import { expect, it } from 'vitest';
import type { HttpRequest } from '../../src/recorded-requests/exchange.ts';
import { quoteStandIns, restoreRequest } from '../../src/recorded-requests/stand-ins.ts';

const body = quoteStandIns('{"n":1,"s":"1"}', '{"n":masked-PIN-value,"s":"masked-PIN-value"}');

it.each([
  ['4711', { n: 4711, s: '4711' }],
  ['{"a":1}', { n: { a: 1 }, s: '{"a":1}' }],
  ['a"b', { n: 'a"b', s: 'a"b' }],
  ['1,2', { n: '1,2', s: '1,2' }],
  [undefined, { n: 'masked-PIN-value', s: 'masked-PIN-value' }],
])('JSON with a placeholder for a number stays valid if the variable is %s', (value, expected) => {
  const request: HttpRequest = { method: 'POST', target: '/', headers: {}, body, encoding: 'utf8' };
  expect(JSON.parse(restoreRequest(request, () => value).body)).toEqual(expected);
});
