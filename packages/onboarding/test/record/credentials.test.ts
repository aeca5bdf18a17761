import { generateKeyPairSync, sign, type KeyObject } from 'node:crypto';
import { declareOrigins } from '@barksim/wire';
import { expect, it } from 'vitest';
import { CredentialMask } from '../../src/record/credentials.ts';
import type { Exchange } from '../../src/record/exchanges.ts';

const [own, other] = [0, 1].map(() => generateKeyPairSync('ec', { namedCurve: 'P-256' }));

function tokenOf(key: KeyObject): string {
  const content = ['{"alg":"ES256"}', '{"sub":"ann"}'].map((part) => Buffer.from(part).toString('base64url')).join('.');
  return `${content}.${sign('sha256', Buffer.from(content), { key, dsaEncoding: 'ieee-p1363' }).toString('base64url')}`;
}

it('a recording keeps what the scenario, a row or its own request vouches for', () => {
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

it('JSON and rows stay valid if they have a private number', () => {
  declareOrigins({ privateFiles: [{ PIN: '8473629105', ACCOUNT: '5019283746' }] });
  const mask = new CredentialMask({ settings: {}, exchanges: [], rows: 'values (5019283746)', mails: '' });
  expect(mask.apply('[8473629105,"8473629105"]')).toBe('["json:masked-PIN-value","masked-PIN-value"]');
  expect(mask.apply('values (5019283746)')).toBe('values (99990001)');
});
