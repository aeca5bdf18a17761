/** Finds credentials in a recording that the service didn't issue itself, and replaces them with placeholders. */
import { verify } from 'node:crypto';
import {
  numberedStandIn,
  numericStandIn,
  quoteStandIns,
  signatureOf,
  standInForSignature,
  standInForValue,
} from '@barksim/services/internal';
import { findTokens, findValues, Mask, privateValues, spellingsOf, type Secret } from '@barksim/wire';
import type { Variables } from '../repository/settings.ts';
import type { Exchange } from './exchanges.ts';
import { requestOf, responseOf } from './har.ts';

export interface CredentialSources {
  /** The simulated service's environment variables. */
  readonly settings: Variables;
  /** The variables that `.env.test` overrode during the recording. */
  readonly testEnv?: Variables;
  readonly exchanges: readonly Exchange[];
  /** The database rows saved with the recording. A client may have read a token from one of them. */
  readonly rows: string;
  /** The captured emails, which may also contain tokens. */
  readonly mails: string;
}

const JWT = /(eyJ[\w-]{8,2000})\.([\w-]+)\.([\w-]+)/g;
const BASIC = /^Basic ([\w+/]+=*)$/;
/** Basic auth passwords shorter than this could match unrelated text, so the whole encoded login is masked instead. */
const MIN_PASSWORD_LENGTH = 8;

/** Masks credentials, always using the same placeholder for the same value. */
export class CredentialMask {
  readonly #mask = new Mask();
  readonly #sources: CredentialSources;
  /** Maps each credential to its placeholder. */
  readonly #standIns = new Map<string, string>();
  /**
   * The environment variables that already have a placeholder named after them. If a variable has a second value, as
   * when two `.env` files set it, that value gets a numbered placeholder.
   */
  readonly #named = new Set<string>();
  readonly #signedTokens = new Set<string>();

  constructor(sources: CredentialSources) {
    this.#sources = sources;
    for (const credential of findUnsupplied(sources)) this.#mask.add(credential);
    for (const { value } of listTestKeys(sources)) if (value.length >= MIN_PASSWORD_LENGTH) this.#mask.add(value);
  }

  /** The number of credentials that `apply` has replaced. */
  get count(): number {
    return this.#standIns.size + this.#signedTokens.size;
  }

  apply(text: string): string {
    const login = decodeLogin(text);
    const masked = login === undefined ? undefined : this.apply(login);
    // Re-encode the login, because replay decodes Basic credentials before it looks for placeholders.
    if (masked !== login) return `Basic ${Buffer.from(masked!).toString('base64')}`;
    const unsigned = text.replaceAll(JWT, (token) => this.#withoutSignature(token));
    return quoteStandIns(
      text,
      this.#mask.withStandIns(unsigned, (secret) => this.#standInFor(secret)),
    );
  }

  /** Masks a JWT that was signed with one of the user's secrets. Other tokens are returned unchanged. */
  #withoutSignature(token: string): string {
    const key = findPrivateKey(token, this.#sources);
    if (key === undefined || privateValues().secrets.some(({ value }) => value === token)) return token;
    const variable = this.#variableOf(key);
    if (variable === undefined || this.#sources.rows.includes(token)) return this.#standInFor({ value: token });
    this.#signedTokens.add(token);
    return token.replace(/[\w-]+$/, standInForSignature(variable));
  }

  #standInFor(secret: Secret): string {
    const { value } = secret;
    if (!this.#standIns.has(value)) {
      // Placeholders in saved rows aren't resolved during a run, so requests must keep the same placeholder to match
      // them.
      const isInRow = isIn([this.#sources.rows], value);
      const variable = isInRow ? undefined : this.#variableOf(secret);
      const isNamed = variable !== undefined && !this.#named.has(variable);
      if (isNamed) this.#named.add(variable);
      const number = this.#standIns.size - this.#named.size + 1;
      const unnamed = isInRow && /^\d+$/.test(value) ? numericStandIn : numberedStandIn;
      this.#standIns.set(value, isNamed ? standInForValue(variable) : unnamed(number));
    }
    return this.#standIns.get(value)!;
  }

  /** Returns the name of a variable that holds the secret, preferring the name that the service uses. */
  #variableOf({ value, variable }: Secret): string | undefined {
    const settings = { ...this.#sources.settings, ...this.#sources.testEnv };
    const names = [variable, ...Object.keys(settings)].filter((name) => name && settings[name] === value);
    return [...names, variable].find((name) => /^\w+$/.test(name ?? ''));
  }
}

/** Returns credentials that clients sent, except those from an earlier response, an email, a row or the scenario. */
function findUnsupplied(sources: CredentialSources): string[] {
  const { settings, exchanges, rows, mails } = sources;
  const keys = Object.values(settings).map(String);
  const supplied = [...keys, rows, mails];
  const seen = new Set<string>();
  const found: string[] = [];
  const hasKnownKey = (token: string): boolean =>
    keys.some((key) => isSignedWith(token, key) || isVerifiedBy(token, key)) ||
    findPrivateKey(token, sources) !== undefined;
  for (const exchange of exchanges) {
    const presented = credentialsIn(exchange, supplied).filter((value) => !seen.has(value));
    const tokens = presented.join('\n').match(JWT) ?? [];
    supplied.push(...tokens.filter(hasKnownKey));
    for (const value of presented) seen.add(value);
    found.push(...presented.filter((value) => !isIn(supplied, value)));
    const { headers, body } = responseOf(exchange);
    supplied.push(...headers.map(({ value }) => value), body.toString());
  }
  // Don't mask a JWT's header or payload separately, because other tokens may share them.
  const parts = (found.join('\n').match(JWT) ?? []).flatMap((token) => token.split('.').slice(0, 2));
  return found.filter((value) => !parts.includes(value));
}

function credentialsIn(exchange: Exchange, supplied: readonly string[]): string[] {
  const logins = exchange.headers.filter(({ value }) => decodeLogin(value) !== undefined);
  // A signature, such as a webhook's, is only valid for that one request, so it is safe to keep.
  const others = exchange.headers.filter((header) => !logins.includes(header) && !header.name.includes('signature'));
  // Passwords in a body are kept, because the service may validate them or compare them with a stored hash.
  const body = String(requestOf(exchange).body).replaceAll(/[\w-]*(?:pass|pwd?)[\w-]*(?=\\?"\s*:|=)/gi, '');
  const texts = [exchange.url, ...others.map(({ name, value }) => `${name}: ${value}`), body];
  return [
    ...logins.flatMap(({ value }) => credentialsOfLogin(value, supplied)),
    ...texts.flatMap((text) => [...findValues(text), ...findTokens(text).map((span) => text.slice(...span))]),
  ];
}

/** Returns the secret part of a Basic login. Some services expect an API key as the user name, with no password. */
function credentialsOfLogin(header: string, supplied: readonly string[]): string[] {
  const [user = '', password = ''] = decodeLogin(header)!.split(/:(.*)/s);
  const credential = password || user;
  if (credential.length >= MIN_PASSWORD_LENGTH) return [credential];
  return supplied.includes(credential) ? [] : [header.slice('Basic '.length)];
}

/** Decodes a Basic authorization header into `user:password`. */
function decodeLogin(header: string): string | undefined {
  const login = Buffer.from(BASIC.exec(header)?.[1] ?? '', 'base64').toString();
  return login.includes(':') && !login.includes('\uFFFD') ? login : undefined;
}

function isIn(texts: readonly string[], value: string): boolean {
  return spellingsOf(value).some((spelling) => texts.some((text) => text.includes(spelling)));
}

function findPrivateKey(token: string, sources: CredentialSources): Secret | undefined {
  return [...privateValues().secrets, ...listTestKeys(sources)].find(({ value }) => isSignedWith(token, value));
}

/** Lists the secrets that `.env.test` overrides. They need placeholders, since the scenario uses different values. */
function listTestKeys({ settings, testEnv = {} }: CredentialSources): Secret[] {
  return Object.entries(testEnv).flatMap(([variable, value]) =>
    variable in settings && /SECRET|KEY$|TOKEN$/.test(variable) ? [{ variable, value }] : [],
  );
}

function isSignedWith(token: string, key: string): boolean {
  const [header, payload, signature] = token.split('.');
  return signatureOf(header!, payload!, key) === signature;
}

/** Whether a variable's value is a PEM key, optionally base64-encoded, that verifies an RS256 or ES256 token. */
function isVerifiedBy(token: string, variable: string): boolean {
  const [header, payload, signature] = token.split('.');
  const key = variable.includes('-----') ? variable.replaceAll('\\n', '\n') : Buffer.from(variable, 'base64');
  try {
    const signed = Buffer.from(`${header}.${payload}`);
    return verify('sha256', signed, { key, dsaEncoding: 'ieee-p1363' }, Buffer.from(signature!, 'base64url'));
  } catch {
    // The value isn't a key.
    return false;
  }
}
