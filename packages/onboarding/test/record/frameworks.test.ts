import { expect, it } from 'vitest';
import type { Exchange } from '../../src/record/exchanges.ts';
import { isOfApplication } from '../../src/record/frameworks.ts';

const PREFETCH = [{ name: 'next-router-prefetch', value: '1' }];

it.for([
  ['/_next/static/main.js', false, [], []],
  ['/_next/data/barksim/posts.json', true, [], []],
  ['/@idris/follow', true, [], []],
  ['/cart', false, PREFETCH, []],
  ['/cart', true, PREFETCH, [{ name: 'set-cookie', value: 'session=renewed' }]],
] as const)('records %s: %s', ([target, isRecorded, headers, ofResponse]) => {
  const exchange = { url: `http://localhost${target}`, headers, response: { headers: ofResponse } };
  expect(isOfApplication(exchange as unknown as Exchange)).toBe(isRecorded);
});
