/**
 * Decides which values to redact from output, based on where they came from. Long values from files such as `.env` are
 * private, regardless of the variable name. Values from templates such as `.env.example` are public. A run can't read
 * real files, so the values are registered beforehand and shared by the whole thread.
 */
import { decodeUtf8 } from '../bytes.ts';
import { KnownValues, type Secret } from './known-values.ts';
import { findInVariable, findLongSegments } from './places.ts';

export type Variables = Readonly<Record<string, string | undefined>>;

export interface Origins {
  /** Variables from files such as `.env`. */
  readonly privateFiles?: readonly Variables[];
  /** Variables from files such as `.env.example`. */
  readonly templates?: readonly Variables[];
  /** Strings that must stay readable in output, such as the project path. A value that occurs in one isn't redacted. */
  readonly names?: readonly string[];
}

/** Values from `.env` or the shell are only treated as secrets if they have at least this many characters. */
const MIN_PRIVATE_LENGTH = 8;

/** Well-known default values. Masking them everywhere would garble reports. */
const COMMON = /^(test|secret|password|admin|root|user|guest|example|postgres|mysql|mariadb|redis)$/;
/**
 * Matches an ordinary word such as `development`. When a secret is split into parts, such words aren't masked alone.
 */
const SHORT_WORD = /^[a-z]{1,11}$/;
/** Matches a local address, with any scheme and path, or a plain file path. */
const LOCAL =
  /^([\w+]+:\/\/([^/]*@)?)?(localhost|127\.0\.0\.1|0\.0\.0\.0|\[::1\])(:\d+)?([/?]|$)|^\.{0,2}\/[a-z\d_./-]*$/;
/** Matches the separators within a value: line breaks, commas and `${…}` references. */
const SEPARATOR = /\r?\n|\\n|, ?|\$\{[^}]*\}/;
/** A value in a connection string such as `Account=shop;AccountKey=…`. */
const FIELD = /(?:^(?=.*;)|; ?)[\w ]+=([^;]+)/g;
const JSON_START = /^\s*[[{]/;
const JSON_STRING = /"(?:[^"\\]|\\.)*"/g;
/** Matches the BEGIN and END lines of a PEM key. */
const ARMOR = /^-----[A-Z ]+-----$/;

/** Finds the secrets in `process.env` by their variable name or format. Returns nothing in a browser. */
function readShellSecrets(): Secret[] {
  const variables = (globalThis as { process?: { env?: Variables } }).process?.env ?? {};
  return Object.entries(variables).flatMap(([name, value = '']) =>
    credentialsIn(name, value).map((part) => ({ value: part, variable: part === value ? name : undefined })),
  );
}

let shellSecrets = readShellSecrets();
const fileSecrets: Secret[] = [];
const publicValues = new Set<string>();
const shownNames = new Set<string>();
/** The cached result of `privateValues`. Computed lazily, because most runs never mask anything. */
let current: { readonly secrets: readonly Secret[]; readonly known: KnownValues } | undefined;

export function declareOrigins({ privateFiles = [], templates = [], names = [] }: Origins): void {
  for (const [name, value = ''] of privateFiles.flatMap(Object.entries)) fileSecrets.push(...secretsOf(name, value));
  for (const [name, value = ''] of templates.flatMap(Object.entries))
    for (const part of [value, ...credentialsIn(name, value), ...secretsOf(name, value).map((each) => each.value)])
      publicValues.add(part);
  for (const name of names) shownNames.add(name);
  current = undefined;
}

/** Picks up any secrets that were added to the environment since it was last read. */
export function rereadEnvironment(): void {
  const known = new Set(shellSecrets.map(({ value }) => value));
  shellSecrets.push(...readShellSecrets().filter(({ value }) => !known.has(value)));
  current = undefined;
}

/** Forgets all values passed to `declareOrigins`, and rereads `process.env`. */
export function resetOrigins(): void {
  shellSecrets = readShellSecrets();
  fileSecrets.length = 0;
  publicValues.clear();
  shownNames.clear();
  current = undefined;
}

/** Whether the value appears in a file such as `.env.example`, either in full or as a long part of another value. */
export function isPublic(value: string): boolean {
  if (publicValues.has(value)) return true;
  if (value.length >= MIN_PRIVATE_LENGTH) for (const each of publicValues) if (each.includes(value)) return true;
  return false;
}

export function isCommon(value: string): boolean {
  return COMMON.test(value);
}

/** Returns the secrets from `.env` files and the shell, both as a list and in searchable form. */
export function privateValues(): NonNullable<typeof current> {
  if (current !== undefined) return current;
  const shown = [...shownNames].join('\n');
  const secrets = [...fileSecrets, ...shellSecrets].filter(
    ({ value }) => value.length >= MIN_PRIVATE_LENGTH && !isCommon(value) && !isPublic(value) && !shown.includes(value),
  );
  const known = new KnownValues();
  for (const secret of secrets) known.add(secret, MIN_PRIVATE_LENGTH);
  return (current = { secrets, known });
}

/** Returns the credentials in a variable, judging by its name and format. Multiline values are split into lines. */
export function credentialsIn(name: string, value: string): string[] {
  return findInVariable(name, value).flatMap((span) => value.slice(...span).split(/\r?\n/));
}

/** Returns a value from `.env`, along with any parts that a program might use alone, such as a URL's password. */
function secretsOf(variable: string, value: string): Secret[] {
  const members = membersOf(variable, value);
  if (members === undefined) return secretsOfText(variable, value);
  const parts = members.flatMap(([name, text]) => secretsOf(name, text));
  return [
    { value, variable, isOnlyWhole: JSON_START.test(value) },
    ...parts.map((part) => ({ ...part, variable: undefined })),
  ];
}

/** Returns the strings and numbers in a JSON value, which may be base64-encoded, or undefined if it isn't JSON. */
function membersOf(variable: string, value: string): [name: string, text: string][] | undefined {
  const members: [string, string][] = [];
  try {
    // A base64-encoded JSON object starts with `ew` or `ey`.
    const text = /^e[wy]/.test(value) ? decodeUtf8(atob(value)) : value;
    if (!JSON_START.test(text)) return undefined;
    // `.env` loaders expand `\n` even inside JSON strings, so escape those line breaks again.
    JSON.parse(
      text.replaceAll(JSON_STRING, (token) => token.replaceAll('\n', '\\n')),
      (name, member: unknown) => {
        if (typeof member === 'string' || typeof member === 'number')
          members.push([/^\d+$/.test(name) ? variable : name, String(member)]);
        return member;
      },
    );
    return members;
  } catch {
    return undefined;
  }
}

function secretsOfText(variable: string, value: string): Secret[] {
  const items = value.split(SEPARATOR).filter((item) => !SHORT_WORD.test(item));
  const credentials = credentialsIn(variable, value);
  const fields = Array.from(value.matchAll(FIELD), ([, field]) => field!).filter((field) => !SHORT_WORD.test(field));
  const parts = [...credentials, ...[...items, ...fields].flatMap(partsOf)].filter((part) => !ARMOR.test(part));
  const isOrdinary = credentials.length === 0 && items.every((item) => LOCAL.test(item));
  const whole = isOrdinary ? [] : [{ value, variable, isOnlyWhole: !parts.includes(value) }];
  return [...whole, ...parts.filter((part) => part !== value).map((part) => ({ value: part }))];
}

function partsOf(item: string): string[] {
  if (!item.includes('://') && !LOCAL.test(item)) return [item];
  const login = /:\/\/([^/]*)@/.exec(item)?.[1]?.split(':') ?? [];
  return [
    ...login.filter((part) => !SHORT_WORD.test(part)),
    ...findLongSegments(item).map((span) => item.slice(...span)),
  ];
}
