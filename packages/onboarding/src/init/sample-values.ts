/** Generates sample values for the environment variables that a template such as `.env.example` leaves unset. */
import { createHash, generateKeyPairSync, type KeyObject } from 'node:crypto';
import type { Variables } from '../repository/settings.ts';
import { DIALECT, expectServer } from './find-servers.ts';
import { isDatabase, kindOfVariable, POSTGRES, SERVER_KINDS, type DatabaseKind } from './server-kinds.ts';

/** A marker that is replaced with a different secret for each variable. */
const SECRET = '<secret>';
/** Many libraries require secrets of at least 32 characters. */
const SECRET_LENGTH = 32;
const BRACKETED_PLACEHOLDER = /<[\w -]+>|\[[a-z][\w -]*]|\{\{[\w .-]+}}|\{\w+}/i;
const TEXT_PLACEHOLDER = /(?:^|:\/\/)your[\w -]*$|^x{3,}$|^\.\.\.$|\*{3}|^(?:change|replace)[_ -]?(?:me|this|with)/i;
const APP_SECRET = /^SECRET(?:_KEY)?$|^(?:JWT|APP)_KEY$/;
const AUTH_SETTING = /(?:JWT|SESSION|COOKIE|TOKEN|(?<!O)AUTH|^APP).*(?:SECRET|EXPIR|(?:PRIVATE|PUBLIC)_KEY)/;

/** Generated key pairs, keyed by variable name prefix so that the public and private keys match. */
const keyPairs = new Map<string, { publicKey: KeyObject; privateKey: KeyObject }>();

/** Variable name patterns and their sample values. The first match wins. */
const SAMPLES: readonly (readonly [RegExp, string])[] = [
  [/(?:^|_)(?:ENV|ENVIRONMENT|STAGE)(?:_NAME)?$/, 'development'],
  [/LOG.*LEVEL$/, 'info'],
  [/SALT$|ROUNDS?$/, '4'],
  [/SSL|TLS|SECURE$|ENABLE|DISABLE|DEBUG|LOGGING$/, 'false'],
  [/^REDIS_(?:DB|DATABASE)$|_MIN$/, '0'],
  [/^TZ$|TIME_?ZONE$/, 'UTC'],
  [/EXPIR.*(?:MINUTES|HOURS|DAYS)$/, '30'],
  // This expiry is long enough whether the service reads it as seconds or milliseconds.
  [/EXPIR|_EXP(?:_|$)/, '3600000'],
  [/TTL|TIME(?:OUT)?$|LIMIT|MAX|SIZE$|_MS$|SECONDS|MINUTES|DAYS/, '3600'],
  [/(?:UR[LI]|ORIGINS?|ENDPOINT)$/, 'http://localhost:3000'],
  [/SECRET|(?:KEY|TOKEN|PASS|PASSWORD)$/, SECRET],
  [/PORT$/, '3000'],
  [/(?:HOST|HOSTNAME|DOMAIN)$/, 'localhost'],
  [/(?:EMAIL|FROM)$/, 'barksim@example.com'],
  [/REGION$/, 'us-east-1'],
];

/** Returns a value for a connection setting, such as a host or URL, or undefined for any other variable. */
function serverValue(name: string, env: Variables, main: DatabaseKind): string | undefined {
  const kind = kindOfVariable(name, main);
  if (kind === undefined) return undefined;
  const server = expectServer(kind, env, main);
  const { host, port } = server;
  if (/HOST(?:NAME)?$/.test(name)) return host;
  if (/(?:_|PG)PORT$/.test(name)) return String(port);
  const isUrl = /(?:UR[LI]|CONNECTION_?STRING|DSN)$/.test(name);
  if (!isDatabase(kind)) return isUrl ? `${kind.create.replace('Server', '')}://${host}:${port}` : undefined;
  const { user = kind.login.user, password = kind.scheme, database = kind.login.database } = server;
  const login = user === undefined ? '' : `${encodeURIComponent(user)}:${encodeURIComponent(password)}@`;
  if (isUrl) return `${kind.scheme}://${login}${host}:${port}/${database}`;
  if (/USER(?:_?NAME)?$/.test(name)) return user;
  if (/PASS(?:WORD)?$/.test(name)) return user && password;
  if (/(?:NAME|DATABASE|_DB)$/.test(name)) return database;
  if (name.endsWith('CLIENT')) return kind.clients[0];
  if (name.endsWith('SCHEMA')) return kind.schema ?? database;
  return DIALECT.test(name) ? kind.scheme : undefined;
}

/** Returns a public or private RSA key if the variable's name calls for one. */
function keyValue(name: string): string | undefined {
  const [, prefix = '', half, encoding] = /(.*)(PRIVATE|PUBLIC)_KEY(_B(?:ASE)?64)?$/.exec(name) ?? [];
  if (half === undefined) return undefined;
  const keyPair = keyPairs.getOrInsertComputed(prefix, () => generateKeyPairSync('rsa', { modulusLength: 2048 }));
  const text =
    half === 'PRIVATE'
      ? keyPair.privateKey.export({ type: 'pkcs8', format: 'pem' })
      : keyPair.publicKey.export({ type: 'spki', format: 'pem' });
  return Buffer.from(text).toString(encoding === undefined ? 'utf8' : 'base64');
}

export function sampleValue(name: string, env: Variables, main: DatabaseKind = POSTGRES): string {
  const others = { ...env, [name]: '' };
  const secret = createHash('sha256').update(name).digest('hex').slice(0, SECRET_LENGTH);
  return (
    serverValue(name, others, main) ??
    keyValue(name) ??
    SAMPLES.find(([pattern]) => pattern.test(name))?.[1].replace(SECRET, secret) ??
    'barksim'
  );
}

/**
 * Whether the service will probably fail without this variable. `init` generates values only for such variables,
 * because setting others could enable optional features.
 */
export function isEssential(name: string, needed: DatabaseKind | undefined): boolean {
  // A sample value would point the service at a file that doesn't exist.
  if (/_(?:FILE|PATH)$/.test(name)) return false;
  if (APP_SECRET.test(name) || AUTH_SETTING.test(name)) return true;
  if (needed === undefined || kindOfVariable(name, needed) !== needed) return false;
  return !/REPLICA|TEST|PROD/.test(name) && serverValue(name, {}, needed) !== undefined;
}

/**
 * Replaces placeholders like `<password>`, and addresses that can't work in a simulation. A URL variable whose value is
 * just the word `url` is set to an empty string.
 */
export function withoutPlaceholders(given: Variables, main?: DatabaseKind): Variables {
  const needsSample = ([name, value]: [string, string]): boolean =>
    BRACKETED_PLACEHOLDER.test(value) ||
    TEXT_PLACEHOLDER.test(value) ||
    (schemeOf(value) !== undefined && (!URL.canParse(value) || /\+srv:|^prisma\+/.test(value))) ||
    (/(?:^|_)PORT$/.test(name) && !/^\d*$/.test(value));
  const entries = Object.entries(given).map(([name, value]): [string, string] => [
    name,
    /UR[LI]$/.test(name) && /^ur[li]$/i.test(value) ? '' : simulatedAddress(value),
  ]);
  const known = Object.fromEntries(entries.filter((entry) => !needsSample(entry)));
  const fill = (name: string, value: string): string =>
    sampleValue(schemeOf(value)?.concat('_URL') ?? name, known, main);
  return Object.fromEntries(entries.map(([name, value]) => [name, known[name] ?? fill(name, value)]));
}

/** Returns the URL scheme if the value is a URL for a supported server. */
function schemeOf(value: string): string | undefined {
  const [scheme = ''] = /^[\w+]+(?=:\/\/)/.exec(value) ?? [];
  return SERVER_KINDS.some(({ pattern }) => pattern.test(scheme)) ? scheme : undefined;
}

/** Adapts a host or URL to the simulation: private IPs become `localhost`, and TLS requirements are relaxed. */
function simulatedAddress(value: string): string {
  const local = value.replace(/host\.docker\.internal|(?<=^|[@/])(?:10|172|192)(?:\.\d+){3}(?=$|:)/, 'localhost');
  if (POSTGRES.pattern.test(schemeOf(value) ?? '')) return local.replace(/sslmode=verify-\w+/, 'sslmode=require');
  if (!/^(?:mysql|mariadb|mongodb)/.test(value)) return local;
  return local.replace(/sslmode=[\w-]+/, 'sslmode=disable').replace(/(?<=[?&](?:ssl|tls)=)true/, 'false');
}
