import { describe, expect, it } from 'vitest';
import { bind, valuesOf } from '../../src/recorded-requests/bind.ts';
import { isSameOutcome } from '../../src/recorded-requests/exchange.ts';
import { explain } from '../../src/recorded-requests/explain.ts';
import { link } from '../../src/recorded-requests/link.ts';
import { findUnexercised, readOpenApi } from '../../src/recorded-requests/open-api.ts';
import { readHar } from '../../src/recorded-requests/read-har.ts';
import { entry, har } from '../support/har.ts';

const UNMASKED = { mask: String, findVariable: () => undefined };

const read = (text: string) => link(readHar(text, 'a.har', new URL('http://shop:4000')));
const form = { 'content-type': 'application/x-www-form-urlencoded' };
const made = (body: unknown) => entry('POST /orders', {}, { body });
const headed = (headers: Record<string, string>) => entry('POST /orders', {}, { headers });

/** Each case returns its entries with the values that a server generates from `n`. */
const FLOWS: Record<string, (n: number) => object[]> = {
  'a token into a header': (n) => [
    made({ jwt: `Bearer a.${n}` }),
    entry('GET /', { headers: { authorization: `Token a.${n}` } }),
  ],
  'cookies, with their escapes': (n) => [
    headed({ 'set-cookie': `a=s%3A${n}; Path=/\nb=x/${n}==` }),
    entry('GET /', { headers: { cookie: `a=s%3A${n}; b=x/${n}==`, 'x-xsrf': `s:${n}` } }),
  ],
  'a cookie whose name is generated': (n) => [
    headed({ 'set-cookie': `session=signed-${n}\nid${n}=data-${n}` }),
    entry('GET /', { headers: { cookie: `id${n}=data-${n}; session=signed-${n}` } }),
  ],
  'Location and ETag': (n) => [
    headed({ location: `/orders/${n}`, etag: `W/"${n}"` }),
    entry(`PUT /orders/${n}`, { headers: { 'if-match': `W/"${n}"` } }),
  ],
  'an id, but not into an amount with the same value': (n) => [
    made({ id: n }),
    entry('POST /pay?page=1', { body: { orderIds: [n], amount: 1 } }),
  ],
  'identical ids that refer to different things': (n) => [
    made({ data: { id: n } }),
    entry(`POST /orders/${n}/notes`, {}, { body: { id: n * n, orderId: n } }),
    entry(`DELETE /orders/${n}/notes/${n * n}`),
  ],
  'a slug into a query': (n) => [made({ slug: `tea-${n}` }), entry(`GET /find?q=a+b&slug=tea-${n}`)],
  'a hidden field into a form': (n) => [
    made(`<input value="x+${n}" name="_csrf">`),
    entry('POST /pay', { headers: form, body: `_csrf=x%2B${n}` }),
  ],
  "small ids from a form's action": (n) => [
    made(`<form action="/orders/${n}/notes/${n * n}?edit">`),
    entry(`POST /orders/${n}/notes/${n * n}`),
  ],
  'an id into a multipart form': (n) => [
    made({ id: n }),
    entry('POST /files', {
      headers: { 'content-type': 'multipart/form-data' },
      body: `--b\r\nContent-Disposition: form-data; name="orderId"\r\n\r\n${n}\r\n--b--`,
    }),
  ],
  'an id into GraphQL': (n) => [
    made({ id: n }),
    entry('POST /graphql', { body: { query: `mutation { payOrder(id: "${n}", tip: 1) }`, variables: { id: n } } }),
  ],
  'an id into tRPC input': (n) => [
    made({ id: n }),
    entry(`GET /trpc/order.get?input=${encodeURIComponent(`{"id":${n}}`)}`),
  ],
};

describe('links', () => {
  it.for(Object.entries(FLOWS))('carry %s', ([, entriesOf]) => {
    const recorded = read(har(entriesOf(1)));
    const live = read(har(entriesOf(7)));
    const values = new Map(recorded.map((each, at) => [each.number, valuesOf(each, live[at]!.reply)]));
    expect(recorded.map((each) => bind(each, values))).toEqual(live.map(({ request }) => request));
  });

  it('let another route create an account again, even if its address has no domain', () => {
    const author = { email: 'e1' };
    const [, book] = read(har([entry('POST /authors', { body: author }), entry('POST /books', { body: { author } })]));
    expect(book!.linkedAccounts).toMatchObject([{ value: 'e1' }]);
  });

  it('name routes without their parameters, and GraphQL requests by operation', () => {
    const query = entry('POST /graphql', { body: { query: '{ me { id } }' } });
    const exchanges = read(har([made({ slug: 'tea', next: 'pay' }), entry('PUT /orders/tea/pay'), query]));
    expect(exchanges.map(({ route, hasWritten }) => [route, hasWritten])).toEqual([
      ['POST /orders', true],
      ['PUT /orders/*/pay', true],
      ['POST /graphql query me', false],
    ]);
  });
});

describe('a HAR file', () => {
  it('from a browser is stripped of assets and other hosts, and missing cookies are explained', () => {
    const starts = [
      'GET /app.js',
      'POST https://ads.example/hit',
      'GET http://localhost:5173/',
      'OPTIONS /pay',
      'POST /pay',
    ];
    const exchanges = read(
      har(
        starts.map((start) => entry(start)),
        { pages: [] },
      ),
    );
    expect(exchanges.map(({ number }) => number)).toEqual([5]);
    expect(explain(exchanges[0]!, { status: 401, headers: {}, body: '' }, new Map(), UNMASKED)).toContain(
      'Browsers remove',
    );
  });

  it.for([
    ['is not a HAR file', '{"log":'],
    ['has an invalid entry: log.entries[0].request is missing', har([{}])],
    ['has no request', har([])],
  ])('is rejected if it %s', ([problem, text]) => {
    expect(() => read(text!)).toThrow(problem);
  });
});

it('a GraphQL error and a redirect to the login page count as different outcomes', () => {
  const reply = { status: 200, headers: {}, body: '' };
  const redirect = (location: string) => ({ ...reply, status: 302, headers: { location } });
  expect(isSameOutcome(reply, { ...reply, body: '{"errors":[{}]}' })).toBe(false);
  expect(isSameOutcome(redirect('/orders/1'), redirect('/login'))).toBe(false);
  expect(isSameOutcome(redirect('/orders/1'), redirect('/orders/2'))).toBe(true);
});

it('a request exercises only the best-matching OpenAPI route', () => {
  const api = readOpenApi('servers: [url: /v1]\npaths:\n  /users/{id}: { get: {} }\n  /users/me: { get: {} }')!;
  expect(findUnexercised(api, ['GET /v1/users/me'])).toEqual(['GET /users/{id}']);
});

it('blames the rate limit for a 429, even if an earlier request failed to replay', () => {
  const [, second] = read(har([made({ id: 7 }), entry('GET /orders/7')]));
  expect(explain(second!, { status: 429, headers: {}, body: '' }, new Map(), UNMASKED)).toContain(
    'raise the rate limit',
  );
});
