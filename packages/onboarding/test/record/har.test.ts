import zlib from 'node:zlib';
import { expect, it } from 'vitest';
import type { Exchange } from '../../src/record/exchanges.ts';
import { formatHar, requestOf, type SentMail } from '../../src/record/har.ts';
import { exchangeOf } from '../support/exchanges.ts';

function entriesOf(exchanges: Exchange[], mails: SentMail[] = []): any[] {
  return JSON.parse(formatHar(exchanges, mails, (text) => text.replaceAll('secret', 'masked'))).log.entries;
}

it('masks the URL, headers and both bodies, even binary ones', () => {
  const exchange = exchangeOf(
    {
      url: 'http://secret/?key=secret',
      headers: { 'content-type': 'text/plain', 'content-length': '8' },
      body: 'ésecret',
      atMillis: 1_000,
    },
    { headers: { location: '/secret' }, body: Buffer.from('\xffsecret', 'latin1') },
  );
  expect(entriesOf([exchange])).toMatchObject([
    {
      startedDateTime: '1970-01-01T00:00:01.000Z',
      time: 10,
      request: {
        url: 'http://masked/?key=masked',
        headers: [{ name: 'content-type' }],
        queryString: [{ name: 'key', value: 'masked' }],
        postData: { mimeType: 'text/plain', text: 'émasked' },
      },
      response: {
        statusText: 'Created',
        redirectURL: '/masked',
        content: { size: 7, text: btoa('\xffmasked'), encoding: 'base64' },
      },
    },
  ]);
});

it('has no postData for an empty body', () => {
  expect(entriesOf([exchangeOf()])[0].request).not.toHaveProperty('postData');
});

it.each([
  ['gzip', zlib.gzipSync],
  ['deflate', zlib.deflateSync],
  ['br', zlib.brotliCompressSync],
])('decodes a %s body unless it is corrupt', (value, compress) => {
  const headers = { 'content-encoding': value };
  const body = Buffer.from('text');
  expect(requestOf(exchangeOf({ headers, body: compress(body) }))).toEqual({ headers: [], body });
  expect(requestOf(exchangeOf({ headers, body }))).toEqual({ headers: [{ name: 'content-encoding', value }], body });
});

it('attaches an email to the last request that started before it', () => {
  const exchanges = [100, 200, 300].map((atMillis) => exchangeOf({ atMillis }));
  const mails = [99, 199, 300].map((atMillis) => ({ atMillis, mail: { text: `secret ${atMillis}` } }));
  expect(entriesOf(exchanges, mails).map(({ _mails: own }) => own)).toEqual([
    [{ text: 'masked 199' }],
    undefined,
    [{ text: 'masked 300' }],
  ]);
});
