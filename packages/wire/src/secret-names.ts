/** Guesses whether a header, field, variable or column holds a credential, based on its name. */

/** A credential's position in a string. `end` is exclusive. */
export type Span = readonly [start: number, end: number];

const SCHEME = /^(Bearer|Basic|Digest|Token) /i;
const SECRET_WORD = new RegExp(
  [
    '(token|secret|passw(or)?d|passphrase|credentials?)(_|$)',
    '(^|_)(pass|auth|authorization|cookie|jwt|pat|dsn|sig|signature)$',
    '._pwd?$',
    '(api|access|private|signing|encryption|master|license|subscription)_?keys?(_|$)',
  ].join('|'),
);
/** A cheap prefilter that matches every sensitive name and rules out most others. */
export const SECRET_HINT = /token|secret|pass|pw|credential|auth|cookie|jwt|pat$|dsn|sig|.key/i;
/** Suffixes that indicate metadata about a secret rather than the secret itself, as in `TOKEN_TTL`. */
const DESCRIPTION = /_(url|uri|endpoint|host|port|file|path|dir|name|type|header|ttl|timeout|length|count|ms|id)$/;

export function isSecretName(name: string): boolean {
  if (!SECRET_HINT.test(name)) return false;
  const words = name.replaceAll(/(?<=[a-z])(?=[A-Z])|-/g, '_').toLowerCase();
  return SECRET_WORD.test(words) && !DESCRIPTION.test(words);
}

/** Whether a value is too trivial to be a credential, such as a boolean or a small fencing token. */
export function isTrivial(value: string): boolean {
  return /^(\d{0,5}|true|false|none|null|undefined)$/.test(value);
}

export function isHeader(name: string): boolean {
  return /-|^(authorization|cookie|apikey)$/i.test(name);
}

/** Like `isSecretName`, but excludes protocol fields such as fencing tokens, which failure reports need to show. */
export function isSecretField(name: string): boolean {
  return isSecretName(name) && !/^(fencing_?|lock_?|lease_?)?token$|^(sig|signature|auth|pass)$/i.test(name);
}

/** Like `isSecretField`, but excludes columns such as `password_state`, whose values are too common to mask. */
export function isSecretColumn(name: string): boolean {
  return (
    isSecretField(name) &&
    /(token|secret|passw(or)?d|passphrase|pwd|credentials?|keys?|cookie|jwt|dsn|hash|digest)$/i.test(name)
  );
}

/** Returns the span to mask for a value at offset `start`. A scheme such as `Bearer` stays visible. */
export function spanOf(value: string, start = 0): Span {
  return [start + (SCHEME.exec(value)?.[0].length ?? 0), start + value.length];
}
