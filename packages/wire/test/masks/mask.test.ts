import { describe, expect, it } from 'vitest';
import { Mask, maskText, maskVariable } from '../../src/masks/mask.ts';
import { isSecretColumn } from '../../src/secret-names.ts';

/** Returns the plain and masked versions of an example in which `<…>` marks each credential. */
function marked(text: string): [string, string] {
  const credential = /<([^>]*)>/g;
  return [text.replaceAll(credential, '$1'), text.replaceAll(credential, (_, part: string) => '*'.repeat(part.length))];
}

/** Returns a function that masks strings the way a run does. */
function maskWith(secrets: Mask): (text: string) => string {
  return (text) => {
    secrets.refresh();
    return secrets.maskText(text);
  };
}

function maskOf(variables: Record<string, string>): (text: string) => string {
  const secrets = new Mask();
  secrets.watch('n1', variables);
  return maskWith(secrets);
}

describe('a credential in a recognizable context', () => {
  it.each([
    'GET / HTTP/1.1\r\nAuthorization: Bearer <abc>\r\nHost: a\r\n',
    'proxy-authorization: Basic <YTpi>\r\n',
    'Cookie: <a=1; b=2>\r\nSet-Cookie: <session=x; HttpOnly>\r\n',
    'X-Api-Key: <abc>\r\nX-Auth-Token:<abc>\r\napikey: <abc>',
    "{ authorization: 'Bearer <abc>', host: 'a' }",
    'refused Bearer <abc123>, as Bearer authentication does',
    "[ '--password', '<abc>', '--token', '--verbose' ]",
    "const apiKey: string = '<abc>', dbPassword = `<abc>`; if (password === '<abc>') return;",
    "process.env.API_TOKEN ?? '<abc>'; process.env['JWT_SECRET'] || '<abc>'",
    "new Stripe('sk_live_<51Habcdefghijklmnop>')",
    'fetch(url, { headers: { authorization: <header> } }).then(read)',
    '*2\r\n$4\r\nauth\r\n$3\r\n<abc>\r\n*2\r\n$3\r\nGET\r\n$4\r\nauth\r\n',
    '*3\r\n$4\r\nAUTH\r\n$3\r\napp\r\n$3\r\n<abc>\r\n',
    '*5\r\n$5\r\nHELLO\r\n$1\r\n3\r\n$4\r\nAUTH\r\n$3\r\napp\r\n$3\r\n<abc>\r\n',
    'got <eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJhIn0.c2ln-_>. {"token":"<eyJhbGciOiJIUzI1NiJ9.eyJzd>…',
    'GH_PAT=<ghp_abc> SENTRY_DSN=<https://abc@host/1>',
    '{"user":"a","password":"<b\\"c>","accessToken":"<abc>"}',
    String.raw`"{\"client_secret\":\"<abc>\",\"user\":\"a\"}"`,
    'GET /a?page=2&access_token=<abc>&X-Amz-Signature=<f00>&token=<abc> HTTP/1.1',
    'GET /maps?key=<AIzaSyD-0123456789> {"token":"<0123456789abcdef>"}',
    'postgres://app:<p@ss>@db:5432/shop and https://<ghp_0123456789abcdef>@github.com',
  ])('is masked: %j', (example) => {
    const [text, masked] = marked(example);
    expect(maskText(text)).toBe(masked);
  });

  it.each([
    'GET /lock?key=a&token=17 HTTP/1.1\r\nIdempotency-Key: order-7\r\nX-Fencing-Token: 3\r\n',
    '{"token":"lease-of-n1","key":"x","token_type":"bearer"}',
    "const cookie = headers.cookie; if (typeof password === 'string') return;",
    "fetch(url, { headers: { 'x-sig': SIGNING_KEY } }).then(read)",
    'the token: lost; http://server:80/a@b; redis://app@cache',
    '["http://etcd1:2379"]}(\0H\0@\0 http://a-member-of-the-cluster\x01@',
  ])('is not found in %j', (text) => {
    expect(maskText(text)).toBe(text);
  });
});

describe('an environment variable', () => {
  it.each([
    ['API_TOKEN', '<abc>'],
    ['PGPASSWORD', '<hunter2>'],
    ['STRIPE_KEY', '<sk_live_0123456789>'],
    ['DATABASE_URL', 'postgres://app:<hunter2>@db'],
    ['SLACK_WEBHOOK_URL', 'https://hooks.slack.com/services/T1/<abcdefghijklmnop>'],
    ['BANK_URL', 'http://bank/standing-orders'],
    ['LOCK_KEY', 'jobs'],
    ['TOKEN_TTL', '3600000'],
    ['PASSWORD_FILE', '/run/password'],
    ['PWD', '/home/app'],
  ])('%s=%s has only its credential masked', (name, example) => {
    const [value, masked] = marked(example);
    expect(maskVariable(name, value)).toBe(masked);
  });

  const SECRET = 'zq7/Xk+ü"9vW2m?Lp4Rt';
  const mask = maskOf({ API_TOKEN: SECRET });

  it.each([
    ['text', SECRET],
    ['JSON', JSON.stringify(SECRET).slice(1, -1)],
    ['a URL', encodeURIComponent(SECRET)],
    ['bytes', Buffer.from(SECRET).toString('latin1')],
  ])('is masked wherever it reappears in %s', (_name, spelling) => {
    expect(mask(`a ${spelling} b`)).toBe(`a ${'*'.repeat(spelling.length)} b`);
  });

  it.each(['', 'a', 'ab'])('is masked in base64 after %j', (before) => {
    for (const encoding of ['base64', 'base64url'] as const)
      expect(mask(Buffer.from(`${before}${SECRET}...`).toString(encoding))).toMatch(/^[^*]{0,3}\*{27,}[^*]{4,8}$/);
  });

  it('is masked even if a report truncated it', () => {
    expect(mask(`a "${SECRET.slice(0, 6)}" …`)).toBe('a "******" …');
  });

  it('is not masked elsewhere if it is a placeholder', () => {
    expect(maskOf({ DB_PASSWORD: 'test' })('test/db.js')).toBe('test/db.js');
  });

  it('is masked if the process sets it later', () => {
    const variables: Record<string, string> = {};
    const mask = maskOf(variables);
    mask('');
    variables['DB_PASSWORD'] = 'hunter2';
    expect(mask('is hunter2')).toBe('is *******');
  });
});

describe('a column', () => {
  it('is not sensitive if it only holds metadata about a secret', () => {
    const names = ['password', 'password_hash', 'apiKey', 'token_expires_at', 'password_state', 'token', 'sort_key'];
    expect(names.filter(isSecretColumn)).toEqual(['password', 'password_hash', 'apiKey']);
  });

  it.each([0, 300])('has its values masked everywhere, unless they are short or common (%i others)', (count) => {
    const secrets = new Mask();
    for (let i = 0; i < count; i += 1) secrets.add(`other-${i}`);
    maskWith(secrets)('earlier');
    for (const value of ['hunter2', '1', 'admin', 'postgres']) secrets.add(value);
    expect(maskWith(secrets)('1 admin of postgres has hunter2')).toBe('1 admin of postgres has *******');
  });
});

describe('a value that a program sent or printed as a credential', () => {
  it.each([
    ['Authorization: Bearer abcd1234\r\n', 'no user for <abcd1234>'],
    ['Cookie: theme=light; sid=abcd1234\r\n', 'light <abcd1234>'],
    ['Set-Cookie: sid=abcd1234; Path=/accounts; HttpOnly\r\n', '<abcd1234> /accounts HttpOnly'],
    ['set-cookie: sid=s%3Aabcdefgh12345678.c2ln\r\n', 'GET session:<abcdefgh12345678>'],
    ['\0\x06cookie\x0csid=abcd1234', 'over HTTP/2: <abcd1234>'],
    ['{"refresh_token":"abcd/1234"}', 'GET /refresh/<abcd%2F1234>'],
    ['{"token":"lease-of-n1"}', 'lease-of-n1'],
  ])('is masked elsewhere: %j', (seen, example) => {
    const secrets = new Mask();
    secrets.search(seen);
    const [text, masked] = marked(example);
    expect(maskWith(secrets)(text)).toBe(masked);
  });
});
