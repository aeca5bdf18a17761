/** The scenario of a service as data: what the repository says at first, and what each dry run adds. */
import { isIP } from 'node:net';
import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { FIRST_EPHEMERAL_PORT } from '@barksim/processes';
import type { ProjectCopy } from '@barksim/servers/internal';
import { ENGINE_OPTION } from '../prisma/engine-packages.ts';
import type { Prisma } from '../prisma/find-prisma.ts';
import type { Package } from '../repository/packages.ts';
import { readConfigTemplates, type Variables } from '../repository/settings.ts';
import type { CodeBuild } from './find-build.ts';
import type { Schema } from './find-schema.ts';
import {
  databasesOf,
  expectKinds,
  expectServer,
  isLocal,
  isNamedIn,
  LACKING,
  mainDatabaseOf,
  nodeNameOf,
  type Address,
  type Server,
} from './find-servers.ts';
import { isEssential, nextValue, sampleValue, withoutPlaceholders } from './sample-values.ts';
import { isDatabase, kindOfVariable, SERVER_KINDS, SMTP, type DatabaseKind } from './server-kinds.ts';
import type { StartCommand } from './start-command.ts';
import {
  findMissingTable,
  hasServerErrors,
  lacksModule,
  listRateLimited,
  type Connection,
  type Login,
  type DryRun,
} from './dry-run.ts';

export interface Draft {
  /** Absolute path of the project that gets the scenario. */
  readonly base: string;
  /** Has the files of the dry runs. */
  readonly copy: ProjectCopy;
  readonly service: Package;
  readonly start: StartCommand;
  readonly env: Variables;
  /** The variables as the repository has them. */
  readonly givenEnv: Variables;
  readonly servers: readonly Server[];
  readonly prisma: Prisma | undefined;
  readonly build?: CodeBuild;
  /** That of the main database. */
  readonly schema: Schema;
  /** That of SQLite. `file` is the absolute path of the database, which only files of SQL need. Other paths start at `base`. */
  readonly sqlite?: Schema & { readonly file: string | undefined; readonly base: string };
  readonly stubs: readonly Address[];
  /** The packages of rate limiters that get a substitute. */
  readonly limiters?: readonly string[];
  /** The texts of the files that the service misses, by path. That of a folder ends with a slash. */
  readonly files?: Readonly<Record<string, string>>;
}

const VARIABLE_NAME =
  /^(?!ERR_|\w*_ERROR$|FST_|E_|SQLITE_|MODULE_|BARKSIM_|PRISMA_|NEXT_(?!PUBLIC)|NODE_(?!ENV))(?:\w+_\w+|PORT|HOST|SECRET)$/;
const CREDENTIAL = /SECRET(?!.*_FILE$)|(?:KEY|TOKEN|_ID|_SID|REGION)$/;
/** Each exports a function that returns a middleware. */
const RATE_LIMITERS = ['express-rate-limit', 'hono-rate-limiter', 'koa-ratelimit'];
const WEB_PORTS = [80, 443];
const MISSING_ENV_FILE = /(?:ENOENT|find|found|missing)\b.*\W\.env\b|\W\.env\b.*(?:not|missing)/i;

export function firstDraft(
  place: Pick<Draft, 'base' | 'copy' | 'service' | 'prisma'>,
  start: StartCommand,
  settings: Variables,
): Draft {
  const { service, prisma } = place;
  const ofScript = Object.entries(start.env).filter(([, value]) => !value.includes('$'));
  const { NODE_OPTIONS: _, ...given } = { ...settings, ...Object.fromEntries(ofScript) };
  const givenEnv: Variables = {
    ...given,
    ...start.framework?.env,
    ...(prisma?.hasNativeEngine && { NODE_OPTIONS: ENGINE_OPTION }),
  };
  const kinds = expectKinds(service, givenEnv);
  const main = kinds.find(isDatabase);
  const env = {
    ...(start.framework && frameworkDefaults(service, given)),
    ...withPrismaUrl(withoutPlaceholders(givenEnv, main), prisma, main),
  };
  const serversOf = (variables: Variables): Server[] => kinds.map((kind) => expectServer(kind, variables, main));
  const draft = { ...place, start, env, givenEnv, servers: serversOf(env), schema: {}, stubs: [] };
  const isOpen = (name: string): boolean => env[name] === '' && isEssential(name, main);
  const filled = withSamples(draft, Object.keys(env).filter(isOpen));
  return { ...filled, servers: serversOf(filled.env) };
}

/** The template of a framework has its address, and seldom its port. Auth.js trusts that address only in development. */
function frameworkDefaults({ packages }: Package, env: Variables): Variables {
  const [port] = Object.entries(env).flatMap(([name, value]) =>
    /^(?:ORIGIN|(?:\w*PUBLIC_)?(?:NEXTAUTH|(?:BETTER_)?AUTH|APP|SITE)_URL)$/.test(name)
      ? (/^http:\/\/localhost:(\d+)/.exec(value)?.[1] ?? [])
      : [],
  );
  const hasAuthJs = Object.keys(packages).some((name) => /^(?:next-auth$|@auth\/)/.test(name));
  return { ...(port !== undefined && { PORT: port }), ...(hasAuthJs && { AUTH_TRUST_HOST: 'true' }) };
}

/** The engine reads this variable, so no dry run would show that it is missing. */
function withPrismaUrl(env: Variables, prisma: Prisma | undefined, main: DatabaseKind | undefined): Variables {
  if (prisma?.variable === undefined || env[prisma.variable]) return env;
  return {
    ...env,
    [prisma.variable]: prisma.provider === 'sqlite' ? 'file:./dev.db' : sampleValue('DATABASE_URL', env, main),
  };
}

/** Returns the draft with what the dry run has shown to be missing. Returns an equal one if it has shown nothing. */
export function amend(draft: Draft, dryRun: DryRun): Draft {
  const connected = withLogins(
    dryRun.connections.reduce(
      (each, connection) => withConnection(each, connection, dryRun),
      withLimiters(draft, dryRun),
    ),
    dryRun,
  );
  // A service that logs in has defaults for its database. Variables would lead it somewhere else.
  const main = mainDatabaseOf(draft.servers);
  const lacksLogin =
    main !== undefined && dryRun.tlsRequests.length === 0 && findLogin(draft, main, dryRun) === undefined;
  const hasRandomPort = dryRun.ports.some((port) => port >= FIRST_EPHEMERAL_PORT);
  // Few dry runs send a mail, so the default port of the service stays unknown.
  const hasIdleMail = connected.servers.some(({ kind, isCalled }) => kind === SMTP && isCalled !== true);
  const isNeeded = (name: string): boolean =>
    isEssential(name, lacksLogin ? main.kind : undefined) ||
    (hasRandomPort && name.endsWith('PORT')) ||
    (hasIdleMail && SMTP.pattern.test(name) && name.endsWith('_PORT'));
  const amended = withFiles(withSamples(connected, dryRun.unset.filter(isNeeded)), [
    ...dryRun.databaseFolders.map((folder): [string, string] => [`${folder}/`, '']),
    ...dryRun.secrets.map((file): [string, string] => [file, secretOf(file, draft.env)]),
  ]);
  // A missing server or table explains a failure without any variable.
  const isExplained = dryRun.connections.some(lackingFor) || findMissingTable(dryRun) !== undefined;
  if (isExplained || differs(draft, amended)) return amended;
  // A framework loads the code of its routes only once it listens, and survives their errors.
  if (dryRun.hasBooted)
    return draft.start.framework && hasServerErrors(dryRun) ? withNamedVariables(amended, dryRun) : amended;
  return listRemedies(amended, dryRun).find((each) => differs(amended, each)) ?? amended;
}

/** `substitutes` does not reach the bundle of a framework. */
function withLimiters(draft: Draft, dryRun: DryRun): Draft {
  const limiters = RATE_LIMITERS.filter((name) => name in draft.service.packages);
  const mayHelp = limiters.length > 0 && draft.start.framework === undefined && listRateLimited(dryRun).length > 0;
  return mayHelp ? { ...draft, limiters } : draft;
}

/** Makes up the missing variables that the output names. If it names none, replaces the made-up ones that it names. */
export function withNamedVariables(draft: Draft, dryRun: DryRun): Draft {
  const { env, givenEnv } = draft;
  const named = listNamedVariables(draft, dryRun);
  const open = [
    named.filter((name) => !env[name]),
    dryRun.unset.filter((name) => env[name] === '' && CREDENTIAL.test(name)),
  ].find(({ length }) => length > 0);
  const madeUp = named.filter((name) => env[name] !== givenEnv[name]);
  return open === undefined ? withNextValues(draft, madeUp, dryRun.output.join('\n')) : withSamples(draft, open);
}

function listNamedVariables({ env }: Draft, dryRun: DryRun): string[] {
  const isVariable = (word: string): boolean => word in env || dryRun.unset.includes(word) || VARIABLE_NAME.test(word);
  // The code frame of a missing module may show variables that are right.
  const isSuspect = (word: string): boolean => isVariable(word) && !(lacksModule(dryRun) && env[word]);
  return (stripVTControlCharacters(dryRun.output.join('\n')).match(/\b[A-Z][A-Z\d_]+\b/g) ?? []).filter(isSuspect);
}

/** Returns the value that a variable with the name of the file has, or would get. */
function secretOf(file: string, env: Variables): string {
  const name = path.posix.parse(file).name.toUpperCase().replaceAll('-', '_');
  return env[name] || sampleValue(name, env);
}

export function schemaOf({ schema, sqlite }: Draft): Schema {
  return sqlite ?? schema;
}

/** Whether the runs of two drafts may differ. */
export function differs(left: Draft, right: Draft): boolean {
  const textOf = (draft: Draft): string =>
    JSON.stringify(draft, (key, value) => (key === 'isCalled' ? undefined : value));
  return textOf(left) !== textOf(right);
}

/** Returns changes that may help a service which has not started, the most specific first. */
function listRemedies(draft: Draft, dryRun: DryRun): Draft[] {
  const { output, unset } = dryRun;
  const { env } = draft;
  const text = stripVTControlCharacters(output.join('\n'));
  const all = Object.keys(env);
  const named = listNamedVariables(draft, dryRun);
  const empty = all.filter((name) => env[name] === '');
  const suspects = [
    named,
    unset.filter((name) => name === 'NODE_ENV'),
    unset.filter((name) => /\bport\b/i.test(text) && name.endsWith('PORT')),
    [...unset, ...empty].filter((name) => CREDENTIAL.test(name)),
    unset.filter((name) => empty.includes(name)),
  ];
  const isMadeUp = (name: string): boolean => env[name] !== draft.givenEnv[name];
  const sampled = suspects.map((names) => withSamples(draft, names));
  return [
    withFiles(draft, readConfigTemplates(draft.service.directory)),
    withFiles(draft, missingFilesIn(text)),
    ...sampled,
    withNextValues(draft, named.filter(isMadeUp), text),
  ];
}

/** Replaces made-up values about which the service still complains. */
function withNextValues(draft: Draft, names: readonly string[], output: string): Draft {
  const values = names.map((name) => {
    const [complaint] = output.slice(output.lastIndexOf(name) + name.length).split(/[A-Z]_[A-Z]/);
    return [name, nextValue(draft.env[name]!, complaint!) ?? draft.env[name]];
  });
  return { ...draft, env: { ...draft.env, ...Object.fromEntries(values) } };
}

/** Returns stand-ins for the files that errors name: empty settings, a key, or else the folder in which to create one. */
function missingFilesIn(output: string): [string, string][] {
  const named = [...output.matchAll(/ENOENT: [\w ]+, (\w+) '([^']+)'/g)].map(
    ([, call, file = '']): [string, string] => {
      const { dir, base } = path.posix.parse(file);
      if (/\.env\b/.test(base)) return [file, ''];
      if (/\.(?:pem|key|pub)$/.test(base))
        return [file, sampleValue(/pub/i.test(base) ? 'PUBLIC_KEY' : 'PRIVATE_KEY', {})];
      return [`${call === 'scandir' ? file : dir || '.'}/`, ''];
    },
  );
  return named.length === 0 && MISSING_ENV_FILE.test(output) ? [['.env', '']] : named;
}

function withFiles(draft: Draft, entries: readonly [string, string][]): Draft {
  return entries.length === 0 ? draft : { ...draft, files: { ...draft.files, ...Object.fromEntries(entries) } };
}

/** Leaves each variable that has a value as it is. */
export function withSamples(draft: Draft, names: readonly string[]): Draft {
  const samples = names
    .filter((name) => !draft.env[name])
    .map((name) => [name, sampleValue(name, draft.env, mainDatabaseOf(draft.servers)?.kind)]);
  return { ...draft, env: { ...draft.env, ...Object.fromEntries(samples) } };
}

/** Returns the entry for a server that barksim cannot run, if the connection is for one. */
export function lackingFor({ port, packages }: Connection): (typeof LACKING)[number] | undefined {
  return LACKING.find(
    (each) => each.port !== undefined && (each.port === port || each.clients.includes(packages[0] ?? '')),
  );
}

function withConnection(draft: Draft, connection: Connection, dryRun: DryRun): Draft {
  const { host, port, packages } = connection;
  const isSame = (other: Address): boolean => isSameAddress(connection, other);
  const known = draft.servers.find((server) => leadsTo(connection, server, draft));
  if (known !== undefined) return withServer(draft, known, { ...known, isCalled: true });
  // A node has a name, and no address of its choice.
  const isOutOfReach = isLocal(host) ? dryRun.ports.includes(port) : isIP(host) !== 0 || !/^[\w.-]+$/.test(host);
  if (isOutOfReach || draft.stubs.some(isSame)) return draft;
  // The client of a server may also call a web API.
  const kind = WEB_PORTS.includes(port)
    ? undefined
    : (SERVER_KINDS.find(({ clients }) => clients.includes(packages[0] ?? '')) ??
      SERVER_KINDS.find(({ ports }) => ports.includes(port)));
  if (kind === undefined) return lackingFor(connection) ? draft : { ...draft, stubs: [...draft.stubs, { host, port }] };
  const isInUse = (server: Server): boolean =>
    server.isCalled === true &&
    dryRun.connections.some((each) => each.host === server.host && each.port === server.port);
  const expected = draft.servers.find((server) => server.kind === kind && !isInUse(server));
  // A service with several clients may choose another database than `init` has guessed.
  const guessed = draft.servers.find(
    (server) => isDatabase(kind) && isDatabase(server.kind) && !server.isCalled && !isNamedIn(draft.env, server.kind),
  );
  return withServer(draft, expected ?? guessed, {
    ...(expected ?? (kind === SMTP && expectServer(kind, draft.env))),
    kind,
    host,
    port,
    isCalled: true,
  });
}

function isSameAddress(left: Address, right: Address): boolean {
  return left.port === right.port && (left.host === right.host || (isLocal(left.host) && isLocal(right.host)));
}

/** A server may tell its clients the name of its node, as a replica set does. */
function leadsTo(address: Address, server: Server, { servers }: Draft): boolean {
  return [server.host, nodeNameOf(servers, server)].some((host) => isSameAddress(address, { ...server, host }));
}

/** Prefers a login to a database of the service. One that lacks a user does not count, if the server needs one. */
function findLogin(draft: Draft, server: Server<DatabaseKind>, { logins }: DryRun): Login | undefined {
  const usual = server.kind.login;
  const own = logins.filter((login) => leadsTo(login, server, draft) && (login.user || usual.user === undefined));
  return own.find(({ database = usual.database }) => database !== usual.database) ?? own[0];
}

function withLogins(draft: Draft, dryRun: DryRun): Draft {
  return databasesOf(draft.servers).reduce((each, server) => withLogin(each, server, dryRun), draft);
}

function withLogin(draft: Draft, server: Server<DatabaseKind>, dryRun: DryRun): Draft {
  const { kind } = server;
  if (!server.tls && dryRun.tlsRequests.some((each) => leadsTo(each, server, draft)))
    return withServer(draft, server, { ...server, tls: true });
  const login = findLogin(draft, server, dryRun);
  if (login === undefined) {
    // Without a user, the client takes that of the operating system, which a simulated process does not have.
    const lacksUser = dryRun.logins.some((each) => leadsTo(each, server, draft));
    const hasOwnVariable = dryRun.unset.some((name) => kindOfVariable(name, kind) === kind);
    return kind.userVariable && lacksUser && !hasOwnVariable ? withSamples(draft, [kind.userVariable]) : draft;
  }
  const changes = (['user', 'database'] as const)
    .filter((name) => login[name] !== undefined && login[name] !== (server[name] ?? kind.login[name]))
    .map((name) => [name, login[name]]);
  // The password is not on the wire, and a later variable may have it.
  const { user, password } = expectServer(kind, draft.env, mainDatabaseOf(draft.servers)?.kind);
  return withServer(draft, server, { ...server, ...Object.fromEntries(changes), ...(password && { user, password }) });
}

function withServer(draft: Draft, replaced: Server | undefined, server: Server): Draft {
  const { servers } = draft;
  return {
    ...draft,
    servers: replaced === undefined ? [...servers, server] : servers.with(servers.indexOf(replaced), server),
  };
}
