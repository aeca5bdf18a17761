import { describe, expect, it } from 'vitest';
import { Mask, maskPrivateValues, maskText, maskVariable } from '../../src/masks/mask.ts';
import { declareOrigins } from '../../src/masks/origins.ts';

// Origins are global state, so these values must not appear in any other test.
const ODD = 'k4/Yw+ü"8(sD1n&Qe5Tz~Hb7Jm';
const PEM = '-----BEGIN KEY-----\nMIIEvQIBADANBgkqhkiG\nw0BAQEFAASCBKcwggSjA\n-----END KEY-----';

declareOrigins({
  privateFiles: [
    {
      COLOR: ODD,
      MAPS: 'maps-0815',
      PEM,
      LIST: 'first-item-1,second-item-2',
      COMMAS: 'q1,w2,e3,r4',
      ACCOUNT: '4711471147',
      HOOK: 'https://hooks.example.com/services/path-of-a-hook',
      DATABASE: 'postgres://owner:word-of-owner@localhost:5432/shop',
      CLOUD: JSON.stringify({ kind: 'robot', keys: [{ k: 'field/of"json' }], id: 8_150_815_081 }),
      PACKED: btoa(JSON.stringify({ k: 'field-in-base64' })),
      STORAGE: 'Account=shop;Shared=field-of-a-string==;Tls=true',
      SAMPLE_JSON: '{"k":"field-of-a-sample","own":1}',
      ADMIN_PW: 'tangerine',
      MODE: 'transaction',
      SHORT: 'x1-y2-z',
      APP: 'http://localhost:3000/auth/callback',
      PREFIX: '/api/v1/shop',
      PROJECT: 'corner-shop',
      SAMPLE_SECRET: 'copied-from-sample',
    },
  ],
  templates: [
    { SAMPLE_SECRET: 'copied-from-sample', SAMPLE_URL: 'mysql://app:sample-word@db/shop' },
    { SAMPLE_JSON: '{"k":"field-of-a-sample"}' },
  ],
  names: ['/home/ann/corner-shop'],
});

const stars = (text: string): string => '*'.repeat(text.length);

describe('a private value', () => {
  it.each([
    'maps-0815',
    'tangerine',
    '4711471147',
    'q1,w2,e3,r4',
    'second-item-2',
    'w0BAQEFAASCBKcwggSjA',
    'https://hooks.example.com/services/path-of-a-hook',
    'path-of-a-hook',
    'word-of-owner',
    'field/of"json',
    '8150815081',
    'field-in-base64',
    'field-of-a-string==',
    ODD,
    JSON.stringify(ODD).slice(1, -1),
    JSON.stringify(JSON.stringify(ODD)).slice(3, -3),
    encodeURIComponent(ODD),
    String(new URLSearchParams({ a: ODD })).slice(2),
    ODD.replace('&', '&amp;').replace('"', '&quot;'),
    Buffer.from(ODD).toString('base64'),
    ODD.slice(0, 12),
    ODD.slice(-16),
  ])('is masked regardless of its name, even when split, encoded or truncated: %s', (text) => {
    expect(maskText(`a ${text} b`)).toBe(`a ${stars(text)} b`);
  });

  it.each([
    'transaction',
    'x1-y2-z',
    'http://localhost:3000/auth/callback',
    '/api/v1/shop',
    'postgres://other@db',
    '-----BEGIN KEY-----',
    'corner-shop/sim/failures',
    'field-of-a-sample',
  ])('is never a short word, a local address or part of a displayed name: %s', (text) => {
    expect(maskText(text)).toBe(text);
  });

  it('is masked in other variables too', () => {
    expect(maskVariable('PAINT', 'maps-0815')).toBe('*********');
  });

  it('is masked in serialized JSON without making it invalid', () => {
    const text = JSON.stringify({ micros: 4_711_471_147, text: ODD });
    expect(JSON.parse(maskPrivateValues(text))).toEqual({
      micros: 4_711_471_147,
      text: expect.stringMatching(/^\*+$/),
    });
  });
});

it('a public value is never masked, even when used as a credential', () => {
  const mask = new Mask();
  mask.watch('n1', { SAMPLE_SECRET: 'copied-from-sample', URL: 'mysql://app:sample-word@other/shop' });
  mask.add('copied-from-sample');
  mask.refresh();
  const text = 'Authorization: Bearer copied-from-sample\r\nmysql://app:sample-word@other/shop';
  expect(mask.maskText(text)).toBe(text);
});
