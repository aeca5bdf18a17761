/** Tells the masker which credentials no reply has supplied, and chooses their stand-ins. */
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
  /** The variables of the simulated service. */
  readonly settings: Variables;
  /** The variables for which the recorded tests had other values. */
  readonly ofTests?: Variables;
  readonly exchanges: readonly Exchange[];
  /** The saved rows, from which a client may have a token. */
  readonly rows: string;
  /** Likewise, the mails. */
  readonly mails: string;
}

const JWT = /(eyJ[\w-]{8,2000})\.([\w-]+)\.([\w-]+)/g;
const BASIC = /^Basic ([\w+/]+=*)$/;
/** As for other credentials in a header. A shorter password counts only together with its user. */
const MIN_PASSWORD_LENGTH = 8;

/** The same credential always gets the same stand-in. */
export class CredentialMask {
  readonly #mask = new Mask();
  readonly #sources: CredentialSources;
  /** By credential. */
  readonly #standIns = new Map<string, string>();
  /** The variables that a stand-in names. Two files may give a variable different values. */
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
    // A replay finds stand-ins only in a login that it can decode.
    if (masked !== login) return `Basic ${Buffer.from(masked!).toString('base64')}`;
    const unsigned = text.replaceAll(JWT, (token) => this.#withoutSignature(token));
    return quoteStandIns(
      text,
      this.#mask.withStandIns(unsigned, (secret) => this.#standInFor(secret)),
    );
  }

  /** Leaves a token as it is, unless its key is private. */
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
      // A row keeps its stand-in in a run, so a request that refers to the row must keep it too.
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

  /** Prefers the name that the service has for the value. */
  #variableOf({ value, variable }: Secret): string | undefined {
    const settings = { ...this.#sources.settings, ...this.#sources.ofTests };
    const names = [variable, ...Object.keys(settings)].filter((name) => name && settings[name] === value);
    return [...names, variable].find((name) => /^\w+$/.test(name ?? ''));
  }
}

/** Returns what clients have presented, unless they have it from an earlier reply, a mail, a row or the scenario. */
function findUnsupplied(sources: CredentialSources): string[] {
  const { settings, exchanges, rows, mails } = sources;
  const keys = Object.values(settings).map(String);
  const supplied = [...keys, rows, mails];
  const [seen, found] = [new Set<string>(), [] as string[]];
  for (const exchange of exchanges) {
    const presented = credentialsIn(exchange, supplied).filter((value) => !seen.has(value));
    const tokens = presented.join('\n').match(JWT) ?? [];
    supplied.push(
      ...tokens.filter(
        (token) =>
          keys.some((key) => isSignedWith(token, key) || isVerifiedBy(token, key)) || findPrivateKey(token, sources),
      ),
    );
    for (const value of presented) seen.add(value);
    found.push(...presented.filter((value) => !isIn(supplied, value)));
    const { headers, body } = responseOf(exchange);
    supplied.push(...headers.map(({ value }) => value), body.toString());
  }
  // The header and the payload of a JWT also occur in other tokens.
  const parts = (found.join('\n').match(JWT) ?? []).flatMap((token) => token.split('.').slice(0, 2));
  return found.filter((value) => !parts.includes(value));
}

function credentialsIn(exchange: Exchange, supplied: readonly string[]): string[] {
  const logins = exchange.headers.filter(({ value }) => decodeLogin(value) !== undefined);
  // A signature, as of a webhook, is valid only for its own request.
  const others = exchange.headers.filter((header) => !logins.includes(header) && !header.name.includes('signature'));
  // A password in a body stays. The service may have a rule for it, or only its hash.
  const body = String(requestOf(exchange).body).replaceAll(/[\w-]*(?:pass|pwd?)[\w-]*(?=\\?"\s*:|=)/gi, '');
  const texts = [exchange.url, ...others.map(({ name, value }) => `${name}: ${value}`), body];
  return [
    ...logins.flatMap(({ value }) => credentialsOfLogin(value, supplied)),
    ...texts.flatMap((text) => [...findValues(text), ...findTokens(text).map((span) => text.slice(...span))]),
  ];
}

/** Some services take a key as the user, and no password. */
function credentialsOfLogin(header: string, supplied: readonly string[]): string[] {
  const [user = '', password = ''] = decodeLogin(header)!.split(/:(.*)/s);
  const credential = password || user;
  if (credential.length >= MIN_PASSWORD_LENGTH) return [credential];
  return supplied.includes(credential) ? [] : [header.slice('Basic '.length)];
}

/** Returns `user:password` for the value of a header with the scheme Basic. */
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

/** The simulated service has other values for these keys, so they need stand-ins as private ones do. */
function listTestKeys({ settings, ofTests = {} }: CredentialSources): Secret[] {
  return Object.entries(ofTests).flatMap(([variable, value]) =>
    variable in settings && /SECRET|KEY$|TOKEN$/.test(variable) ? [{ variable, value }] : [],
  );
}

function isSignedWith(token: string, key: string): boolean {
  const [header, payload, signature] = token.split('.');
  return signatureOf(header!, payload!, key) === signature;
}

/** For the algorithms RS256 and ES256, with a key in the format PEM, which may be in base64. */
function isVerifiedBy(token: string, variable: string): boolean {
  const [header, payload, signature] = token.split('.');
  const key = variable.includes('-----') ? variable.replaceAll('\\n', '\n') : Buffer.from(variable, 'base64');
  try {
    const signed = Buffer.from(`${header}.${payload}`);
    return verify('sha256', signed, { key, dsaEncoding: 'ieee-p1363' }, Buffer.from(signature!, 'base64url'));
  } catch {
    // The variable is no key.
    return false;
  }
}
