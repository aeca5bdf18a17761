/** Tests how the engine masks credentials in data, using the mask that `defineScenario` supplies. */
import { STREAM_PIECES } from '@barksim/sim-core';
import { Secrets } from '@barksim/sim-core/internal';
import { describe, expect, it } from 'vitest';
import { defineScenario, program } from '../src/index.ts';

const SECRET = 'zq7/Xk+ü"9vW2m?Lp4Rt';
const { createMask } = defineScenario({ name: 'idle', nodes: { idle: program({ start: () => ({}) }) } });

function secretsOf(variables: Record<string, string> = {}): Secrets {
  const secrets = new Secrets(createMask);
  secrets.texts!.watch('n1', variables);
  return secrets;
}

describe('a credential', () => {
  it('is masked without copying the data that contains no credentials', () => {
    const { mask } = secretsOf();
    const message = { type: 'get', headers: { cookie: 'a=1' }, sent: new Map([[1, '?secret=abc']]), body: { a: 1 } };
    expect(mask(message)).toEqual({ ...message, headers: { cookie: '***' }, sent: new Map([[1, '?secret=***']]) });
    expect(mask(message)).toBe(mask(message));
    expect(mask(message).body).toBe(message.body);
  });

  it.each<(text: string) => unknown>([
    (text) => ({ apiKey: [text, text] }),
    (text) => ({ apiKey: new Set([text]) }),
    (text) => new Map([['password', text]]),
    (text) => ({ entries: [['password', text]], columns: ['password', 'email'] }),
  ])('is recognized by the name of its list or entry: %s', (holding) => {
    expect(secretsOf().mask(holding('k7Qz'))).toEqual(holding('****'));
  });

  it('is masked as a key, without merging entries or hiding a field that it starts with', () => {
    const { mask } = secretsOf({ A_TOKEN: 'response-k7Qz', B_TOKEN: 'response-w9Xy' });
    const masked = mask({ 'response-k7Qz': 1, 'response-w9Xy': 2, response: 3 });
    expect(masked).toEqual({ '*************': 1, '************* #2': 2, response: 3 });
  });

  it('is masked as a key of a message that was shown before the credential was known', () => {
    const { mask } = secretsOf();
    const message = { type: 'login', password: 'k7Qz', abcd1234: 1 };
    mask(message);
    mask({ cookie: 'abcd1234' });
    expect(Object.keys(mask(message))).toEqual(['type', 'password', '********']);
  });

  it('is masked in a state with cycles, and again after that state changes', () => {
    const { mask } = secretsOf();
    const root = { password: 'k7Qz', count: 1, children: [] as object[] };
    root.children.push({ root }, { root }, { root });
    expect(JSON.stringify(mask(root))).not.toContain('k7Qz');
    root.count += 1;
    expect(mask(root).count).toBe(2);
  });

  it('is masked in a list that also has a harmless name', () => {
    const keys = ['k7Qz', '?secret=abc'];
    expect(secretsOf().mask({ keys, apiKey: keys }).apiKey[0]).toBe('****');
  });

  it('is masked throughout the data that reveals it', () => {
    expect(secretsOf().mask({ last: 'abcd1234', password: 'abcd1234' }).last).toBe('********');
  });

  it.each([100, 10_000])('is hidden at a depth of %i', (depth) => {
    let chain: object = { password: 'k7Qz' };
    for (let level = 0; level < depth; level += 1) chain = { chain };
    expect(JSON.stringify(secretsOf().mask(chain))).not.toContain('k7Qz');
  });

  it('is masked in a message that was shown before the credential was known', () => {
    const { mask } = secretsOf();
    const message = { type: 'login', password: 'k7Qz', session: 'abcd1234' };
    const copy = mask(message);
    mask({ cookie: 'abcd1234' });
    expect(mask(message)).toBe(copy);
    expect(copy.session).toBe('********');
  });

  it('is learned from a Map entry, but not from a pair that only looks like one', () => {
    const { mask } = secretsOf();
    mask({ indexes: [['password', 'created_at']], apiKeys: [['alice-smith', 'wxyz5678']] });
    mask(new Map([['password', 'abcd1234']]));
    expect(mask('created_at alice-smith wxyz5678 abcd1234')).toBe('created_at alice-smith ******** ********');
  });

  it('is masked even if only its middle part appears', () => {
    const texts = secretsOf({ API_TOKEN: SECRET }).texts!;
    texts.refresh();
    expect(['9vW2m?', 'leader'].map((piece) => texts.maskPiece(piece))).toEqual(['******', 'leader']);
  });

  it('is masked in an error', () => {
    const error = Object.assign(new Error(SECRET, { cause: new Error(SECRET) }), { actual: [SECRET] });
    secretsOf({ API_TOKEN: SECRET }).maskError(error);
    expect([error.message, error.stack, error.actual, (error.cause as Error).stack].join()).not.toContain('zq7');
  });

  it('is masked everywhere once it has appeared in a message field', () => {
    const secrets = secretsOf();
    secrets.mask({ type: 'login', password: 'abcd1234' });
    expect(secrets.mask('wrong: abcd1234')).toBe('wrong: ********');
  });
});

it('a credential is masked no matter where a stream is split', () => {
  const text = 'GET / HTTP/1.1\r\nCookie: a=abcdef\r\n\r\n{"note":"hunter2"}';
  const masked = text.replace('a=abcdef', '********').replace('hunter2', '*******');
  const { mask } = secretsOf({ PASSWORD: 'hunter2' });
  for (let at = 0; at <= text.length; at += 1) {
    const first = { bytes: text.slice(0, at) };
    const second = { bytes: text.slice(at) };
    STREAM_PIECES.set(first, { before: '', after: second.bytes });
    STREAM_PIECES.set(second, { before: first.bytes, after: '' });
    expect(mask(first).bytes + mask(second).bytes).toBe(masked);
  }
});
