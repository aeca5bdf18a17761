import { createHmac, generateKeyPairSync, sign, type KeyObject } from 'node:crypto';
import { declareOrigins, resetOrigins } from '@barksim/wire';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { CredentialMask, type CredentialSources } from '../../src/record/credentials.ts';
import type { Exchange } from '../../src/record/exchanges.ts';
import { exchangeOf } from '../support/exchanges.ts';

const [own, other] = [0, 1].map(() => generateKeyPairSync('ec', { namedCurve: 'P-256' }));
const CLAIMS = ['{"alg":"HS256"}', '{"sub":"ann"}'].map((part) => Buffer.from(part).toString('base64url')).join('.');

beforeEach(resetOrigins);
afterEach(resetOrigins);

function maskOf(sources: Partial<CredentialSources>): CredentialMask {
  return new CredentialMask({ settings: {}, exchanges: [], rows: '', mails: '', ...sources });
}

function signedWith(key: string): string {
  return `${CLAIMS}.${createHmac('sha256', key).update(CLAIMS).digest('base64url')}`;
}

function tokenOf(key: KeyObject): string {
  const content = ['{"alg":"ES256"}', '{"sub":"ann"}'].map((part) => Buffer.from(part).toString('base64url')).join('.');
  return `${content}.${sign('sha256', Buffer.from(content), { key, dsaEncoding: 'ieee-p1363' }).toString('base64url')}`;
}

it('a recording keeps request signatures and credentials that come from the scenario or a row', () => {
  const kept = [
    { name: 'authorization', value: `Bearer ${tokenOf(own!.privateKey)}` },
    { name: 'x-api-key', value: 'key-of-a-row' },
    { name: 'x-hub-signature', value: 'sha256=0123456789abcdef' },
  ];
  const foreign = { name: 'authorization', value: `Bearer ${tokenOf(other!.privateKey)}` };
  const exchanges = [...kept, foreign].map((header) => ({
    url: 'http://shop/',
    headers: [header],
    response: { headers: [] },
    bodies: { 'request-body': [], 'response-body': [] },
  }));
  const mask = new CredentialMask({
    settings: { PUBLIC_KEY: String(own!.publicKey.export({ type: 'spki', format: 'pem' })) },
    exchanges: exchanges as unknown as Exchange[],
    rows: "insert into keys values ('key-of-a-row');",
    mails: '',
  });
  for (const { value } of kept) expect(mask.apply(value)).toBe(value);
  expect(mask.apply(foreign.value)).toBe('Bearer masked-credential-0001');
});

it('JSON and rows stay valid when a private number is masked', () => {
  declareOrigins({ privateFiles: [{ PIN: '8473629105', ACCOUNT: '5019283746' }] });
  const mask = new CredentialMask({ settings: {}, exchanges: [], rows: 'values (5019283746)', mails: '' });
  expect(mask.apply('[8473629105,"8473629105"]')).toBe('["json:masked-PIN-value","masked-PIN-value"]');
  expect(mask.apply('values (5019283746)')).toBe('values (99990001)');
});

it.each([
  ['key-of-the-scenario', signedWith('key-of-the-scenario'), 0],
  ['key-of-the-tests', `${CLAIMS}.masked-JWT_SECRET-signature`, 1],
  ['key-of-the-developer', `${CLAIMS}.masked-OWN_SECRET-signature`, 1],
  ['key-of-a-stranger', 'masked-credential-0001', 1],
])('a token that is signed with %s becomes %s', (key, masked, count) => {
  declareOrigins({ privateFiles: [{ OWN_SECRET: 'key-of-the-developer' }] });
  const mask = maskOf({
    settings: { JWT_SECRET: 'key-of-the-scenario' },
    testEnv: { JWT_SECRET: 'key-of-the-tests' },
    exchanges: [exchangeOf({ headers: { authorization: `Bearer ${signedWith(key)}` } })],
  });
  expect(mask.apply(signedWith(key))).toBe(masked);
  expect(mask.count).toBe(count);
});

it.each([
  ['ann:k7Qx92mz', btoa('ann:masked-credential-0001')],
  ['key-as-the-user:', btoa('masked-credential-0001:')],
  ['ann:short', 'masked-credential-0001'],
  ['ann:known', btoa('ann:known')],
])('the Basic login %s becomes %s', (login, masked) => {
  const authorization = `Basic ${btoa(login)}`;
  const mask = maskOf({ settings: { PASSWORD: 'known' }, exchanges: [exchangeOf({ headers: { authorization } })] });
  expect(mask.apply(authorization)).toBe(`Basic ${masked}`);
});

it('a key stays unmasked only if a response supplied it before its first use', () => {
  const issue = exchangeOf({}, { body: 'issued-by-the-shop' });
  const use = exchangeOf({ headers: { 'x-api-key': 'issued-by-the-shop' } });
  expect(maskOf({ exchanges: [issue, use] }).apply('issued-by-the-shop')).toBe('issued-by-the-shop');
  expect(maskOf({ exchanges: [use, issue] }).apply('issued-by-the-shop')).toBe('masked-credential-0001');
});

it('a value from .env.test is masked only if it overrides a key in the scenario', () => {
  const testEnv = { API_KEY: 'abcd1234', TITLE: 'title-of-the-tests', OTHER_KEY: 'only-for-the-tests' };
  const mask = maskOf({ settings: { API_KEY: 'a', TITLE: 'b' }, testEnv });
  expect(mask.apply(Object.values(testEnv).join(' '))).toBe(
    'masked-API_KEY-value title-of-the-tests only-for-the-tests',
  );
});
