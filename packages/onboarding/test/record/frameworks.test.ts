import { ACTION_HEADER } from '@barksim/wire';
import { expect, it } from 'vitest';
import type { Exchange } from '../../src/record/exchanges.ts';
import { withActionName, withoutIncidental } from '../../src/record/frameworks.ts';
import { headerOf } from '../../src/record/har.ts';
import { exchangeOf } from '../support/exchanges.ts';

const PREFETCH = [{ name: 'next-router-prefetch', value: '1' }];

it.for([
  ['/_next/static/main.js', false, [], []],
  ['/_next/data/barksim/posts.json', true, [], []],
  ['/@idris/follow', true, [], []],
  ['/cart', false, PREFETCH, []],
  ['/cart', true, PREFETCH, [{ name: 'set-cookie', value: 'session=new' }]],
] as const)('records %s: %s', ([target, isRecorded, headers, responseHeaders]) => {
  const exchange = { url: `http://localhost${target}`, headers, response: { headers: responseHeaders } };
  expect(withoutIncidental([exchange as unknown as Exchange])).toHaveLength(Number(isRecorded));
});

it('leaves out pages that only renew a cookie, and sends its earlier value', () => {
  const exchanges = [[], PREFETCH, PREFETCH, [], []].map((headers, at) => ({
    url: 'http://localhost/cart',
    headers: [{ name: 'cookie', value: `theme=dark; session=${at}` }, ...headers],
    response: { headers: [{ name: 'set-cookie', value: `session=${at + 1}; Path=/` }] },
  }));
  const sent = withoutIncidental(exchanges as unknown as Exchange[]).map(({ headers }) => headers[0]!.value);
  expect(sent).toEqual([0, 1, 4].map((value) => `theme=dark; session=${value}`));
});

it.each([
  ['id=old', false],
  ['id=new', false],
  ['id=', true],
  ['id=csrf', true],
])('records an image that replaces id=old with %s: %s', (cookie, isRecorded) => {
  const image = exchangeOf(
    { headers: { 'sec-fetch-dest': 'image', cookie: 'id=old' } },
    { headers: { 'set-cookie': cookie } },
  );
  expect(withoutIncidental([image, exchangeOf({ headers: { 'x-token': 'csrf' } })])).toHaveLength(isRecorded ? 2 : 1);
});

it.each([
  [{ url: 'http://shop/?/save' }, [], 'save'],
  [{ url: 'http://shop/?/save', method: 'GET' }, [], ''],
  [{ headers: { 'next-action': '40abc' } }, ['abc'], 'pay'],
  [{ body: '$ACTION_ID_40abc' }, ['abc'], 'pay'],
  [{ body: 'other' }, ['abc'], ''],
])('given request %j and Next.js ids %j, names the action "%s"', (request, ids, name) => {
  const actions = new Map(ids.map((id) => [id, { name: '$pay', stableHash: '' }]));
  expect(headerOf(withActionName(exchangeOf(request), actions), ACTION_HEADER)).toBe(name);
});
