/** Replaces the credentials that are not those of the test. The same credential always gets the same stand-in. */
import { createHmac } from 'node:crypto';
import { STAND_IN_PREFIX } from '@barksim/services/internal';
import { findTokens, findValues, realSecretsIn, spellingsOf } from '@barksim/wire';
import type { Exchange } from './exchanges.ts';
import { headerOf, requestOf, responseOf } from './har.ts';

type Variables = Readonly<Record<string, string | undefined>>;

export interface CredentialSources {
  /** The variables of the simulated service, except those from private files. Their values are those of the test. */
  readonly settings: Variables;
  /** The environment of the user, and the variables of each private file such as `.env`. */
  readonly real: readonly Variables[];
  readonly exchanges: readonly Exchange[];
  /** The rows and the mails, from which a client may have a token. */
  readonly issued: string;
}

const JWT = /eyJ[\w-]{8,2000}\.[\w-]+\.[\w-]+/g;
const JWT_HASHES = ['sha256', 'sha384', 'sha512'];

export class CredentialMask {
  readonly #realSecrets: readonly string[];
  /** The longest comes first, because it may contain another one. */
  readonly #spellings: readonly (readonly [spelling: string, credential: string])[];
  readonly #standIns = new Map<string, string>();

  constructor(sources: CredentialSources) {
    const settings = Object.values(sources.settings).join('\n');
    this.#realSecrets = sources.real.flatMap(realSecretsIn).filter((secret) => !settings.includes(secret));
    this.#spellings = [...new Set([...this.#realSecrets, ...findForeignCredentials(sources)])]
      .flatMap((credential) => [...new Set(spellingsOf(credential))].map((spelling) => [spelling, credential] as const))
      .sort(([left], [right]) => right.length - left.length);
  }

  /** The number of credentials that `apply` has replaced. */
  get count(): number {
    return this.#standIns.size;
  }

  apply(text: string): string {
    let masked = text.replaceAll(JWT, (token) =>
      isSignedWith(token, this.#realSecrets) ? this.#standInFor(token) : token,
    );
    for (const [spelling, credential] of this.#spellings)
      masked = masked.replaceAll(spelling, () => this.#standInFor(credential));
    return masked;
  }

  #standInFor(credential: string): string {
    if (!this.#standIns.has(credential))
      this.#standIns.set(credential, STAND_IN_PREFIX + String(this.count + 1).padStart(4, '0'));
    return this.#standIns.get(credential)!;
  }
}

/** Returns what browsers and clients outside of the command have presented, although the service has not issued it. */
function findForeignCredentials({ settings, exchanges, issued }: CredentialSources): string[] {
  const keys = Object.values(settings).map(String);
  const known = [...keys, issued];
  const [seen, foreign] = [new Set<string>(), [] as string[]];
  for (const exchange of exchanges) {
    const isOfTest = exchange.clientPid !== undefined && !headerOf(exchange, 'user-agent').startsWith('Mozilla/');
    const presented = isOfTest ? [] : credentialsIn(exchange);
    known.push(...(presented.join('\n').match(JWT) ?? []).filter((token) => isSignedWith(token, keys)));
    for (const value of presented) {
      if (seen.has(value)) continue;
      seen.add(value);
      if (!spellingsOf(value).some((spelling) => known.some((text) => text.includes(spelling)))) foreign.push(value);
    }
    const { headers, body } = responseOf(exchange);
    known.push(...headers.map(({ value }) => value), body.toString());
  }
  // The header of a foreign JWT also occurs in tokens of the test.
  return foreign.filter((value) => !foreign.some((whole) => whole.startsWith(`${value}.`) && value.startsWith('eyJ')));
}

/** In a body, only tokens of a known form count. A login would not replay without its password. */
function credentialsIn(exchange: Exchange): string[] {
  const head = [exchange.url, ...exchange.headers.map(({ name, value }) => `${name}: ${value}`)];
  const text = [...head, requestOf(exchange).body].join('\n');
  return [...head.flatMap(findValues), ...findTokens(text).map((span) => text.slice(...span))];
}

function isSignedWith(token: string, keys: readonly string[]): boolean {
  const [header, payload, signature] = token.split('.');
  return keys.some((key) =>
    JWT_HASHES.some((hash) => createHmac(hash, key).update(`${header}.${payload}`).digest('base64url') === signature),
  );
}
