import { expect, it } from 'vitest';
import type { Exchange } from '../../src/record/exchanges.ts';
import { withoutIncidental } from '../../src/record/frameworks.ts';

const PREFETCH = [{ name: 'next-router-prefetch', value: '1' }];

it.for([
  ['/_next/static/main.js', false, [], []],
  ['/_next/data/barksim/posts.json', true, [], []],
  ['/@idris/follow', true, [], []],
  ['/cart', false, PREFETCH, []],
  ['/cart', true, PREFETCH, [{ name: 'set-cookie', value: 'session=new' }]],
] as const)('records %s: %s', ([target, isRecorded, headers, ofResponse]) => {
  const exchange = { url: `http://localhost${target}`, headers, response: { headers: ofResponse } };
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
