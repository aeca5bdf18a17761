/** Decides from the name of a header, a field, a variable or a column whether its value is a credential. */

/** The first character of a credential in a text, and the one after its last. */
export type Span = readonly [start: number, end: number];

const SCHEME = /^(Bearer|Basic|Digest|Token) /i;
const SECRET_WORD =
  /(token|secret|passw(or)?d|passphrase|credentials?)(_|$)|(^|_)(pass|auth|authorization|cookie|jwt|pat|dsn|sig|signature)$|._pwd?$|(api|access|private|signing|encryption|master|license|subscription)_?keys?(_|$)/;
/** Part of every secret name. A fast test for the many other names in a trace. */
export const SECRET_HINT = /token|secret|pass|pw|credential|auth|cookie|jwt|pat$|dsn|sig|.key/i;
/** Endings of names that describe a secret, such as `TOKEN_TTL`. */
const DESCRIPTION = /_(url|uri|endpoint|host|port|file|path|dir|name|type|header|ttl|timeout|length|count|ms|id)$/;

export function isSecretName(name: string): boolean {
  if (!SECRET_HINT.test(name)) return false;
  const words = name.replaceAll(/(?<=[a-z])(?=[A-Z])|-/g, '_').toLowerCase();
  return SECRET_WORD.test(words) && !DESCRIPTION.test(words);
}

/** Switches and small numbers, such as fencing tokens, are not credentials. */
export function isTrivial(value: string): boolean {
  return /^(\d{0,5}|true|false|none|null|undefined)$/.test(value);
}

export function isHeader(name: string): boolean {
  return /-|^(authorization|cookie|apikey)$/i.test(name);
}

/** Protocols pass tokens around that are not credentials, and a story needs them. */
export function isSecretField(name: string): boolean {
  return isSecretName(name) && !/^(fencing_?|lock_?|lease_?)?token$|^(sig|signature|auth|pass)$/i.test(name);
}

/** Columns such as `token_expires_at` and `password_state` have values that are common elsewhere. */
export function isSecretColumn(name: string): boolean {
  return (
    isSecretField(name) &&
    /(token|secret|passw(or)?d|passphrase|pwd|credentials?|keys?|cookie|jwt|dsn|hash|digest)$/i.test(name)
  );
}

/** Returns the span of a value that starts at this position. A scheme such as `Bearer` stays visible. */
export function spanOf(value: string, start = 0): Span {
  return [start + (SCHEME.exec(value)?.[0].length ?? 0), start + value.length];
}
