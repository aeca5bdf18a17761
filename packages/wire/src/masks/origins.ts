/**
 * The origins of values on this machine. A long value of a file such as `.env` is private, whatever its name. A value of a
 * template such as `.env.example` is public. All masks of a thread share this, because a run cannot read real files.
 */
import { decodeUtf8 } from '../bytes.ts';
import { KnownValues, type Secret } from './known-values.ts';
import { findInVariable, findLongSegments } from './places.ts';

export type Variables = Readonly<Record<string, string | undefined>>;

export interface Origins {
  /** The variables of files such as `.env`. */
  readonly privateFiles?: readonly Variables[];
  /** The variables of files such as `.env.example`. */
  readonly templates?: readonly Variables[];
  /** Texts that commands and reports must show, such as the path of the project. No part of one is private. */
  readonly names?: readonly string[];
}

/** A private value has at least this many characters. */
const MIN_PRIVATE_LENGTH = 8;

/** Values that everybody uses. Masking them everywhere would garble a report. */
const COMMON = /^(test|secret|password|admin|root|user|guest|example|postgres|mysql|mariadb|redis)$/;
/** Such as `development` or `transaction`. It is private only under the name of a secret. */
const SHORT_WORD = /^[a-z]{1,11}$/;
/** The address of this machine, with any scheme and path, or only a path. */
const LOCAL =
  /^([\w+]+:\/\/([^/]*@)?)?(localhost|127\.0\.0\.1|0\.0\.0\.0|\[::1\])(:\d+)?([/?]|$)|^\.{0,2}\/[a-z\d_./-]*$/;
/** Between the lines of a key, the items of a list, and around a reference to another variable. */
const SEPARATOR = /\r?\n|\\n|, ?|\$\{[^}]*\}/;
/** A value in a connection string such as `Account=shop;AccountKey=…`. */
const FIELD = /(?:^(?=.*;)|; ?)[\w ]+=([^;]+)/g;
const JSON_START = /^\s*[[{]/;
const JSON_STRING = /"(?:[^"\\]|\\.)*"/g;
/** The first and the last line of every key in the format PEM. */
const ARMOR = /^-----[A-Z ]+-----$/;

/** The shell has many long values that are not secret, so names decide here. Browsers have no shell. */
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
/** Undefined until it is needed. Most runs mask nothing. */
let current: { readonly secrets: readonly Secret[]; readonly known: KnownValues } | undefined;

export function declareOrigins({ privateFiles = [], templates = [], names = [] }: Origins): void {
  for (const [name, value = ''] of privateFiles.flatMap(Object.entries)) fileSecrets.push(...secretsOf(name, value));
  for (const [name, value = ''] of templates.flatMap(Object.entries))
    for (const part of [value, ...credentialsIn(name, value), ...secretsOf(name, value).map((each) => each.value)])
      publicValues.add(part);
  for (const name of names) shownNames.add(name);
  current = undefined;
}

/** Adds the secrets that were put into the environment variables since they were read. */
export function rereadEnvironment(): void {
  const known = new Set(shellSecrets.map(({ value }) => value));
  shellSecrets.push(...readShellSecrets().filter(({ value }) => !known.has(value)));
  current = undefined;
}

/** Forgets the declared origins, and reads the environment variables again. */
export function resetOrigins(): void {
  shellSecrets = readShellSecrets();
  fileSecrets.length = 0;
  publicValues.clear();
  shownNames.clear();
  current = undefined;
}

/** Whether a template has this value, or this long part of a value. */
export function isPublic(value: string): boolean {
  if (publicValues.has(value)) return true;
  if (value.length >= MIN_PRIVATE_LENGTH) for (const each of publicValues) if (each.includes(value)) return true;
  return false;
}

export function isCommon(value: string): boolean {
  return COMMON.test(value);
}

/** Returns the private values, as a list and for a search. */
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

/** Returns the credentials that the name or the form of a variable shows. Each line counts by itself. */
export function credentialsIn(name: string, value: string): string[] {
  return findInVariable(name, value).flatMap((span) => value.slice(...span).split(/\r?\n/));
}

/** Returns a private value, and the parts of it that a program may use alone. */
function secretsOf(variable: string, value: string): Secret[] {
  const members = membersOf(variable, value);
  if (members === undefined) return secretsOfText(variable, value);
  const parts = members.flatMap(([name, text]) => secretsOf(name, text));
  return [
    { value, variable, isOnlyWhole: JSON_START.test(value) },
    ...parts.map((part) => ({ ...part, variable: undefined })),
  ];
}

/** Returns the strings and numbers of JSON, which may be in base64. Undefined for any other value. */
function membersOf(variable: string, value: string): [name: string, text: string][] | undefined {
  const members: [string, string][] = [];
  try {
    // An object starts like this in base64.
    const text = /^e[wy]/.test(value) ? decodeUtf8(atob(value)) : value;
    if (!JSON_START.test(text)) return undefined;
    // A loader turns `\n` into a line break, also inside of a string.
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
