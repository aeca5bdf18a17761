/** The scenario of a service as data: what the repository says at first, and what each dry run adds. */
import { isIP } from 'node:net';
import { FIRST_EPHEMERAL_PORT } from '@barksim/processes';
import type { ProjectCopy } from '@barksim/servers/internal';
import { ENGINE_OPTION } from '../prisma/engine-packages.ts';
import type { Prisma } from '../prisma/find-prisma.ts';
import type { Package } from '../repository/packages.ts';
import type { Variables } from '../repository/settings.ts';
import type { CodeBuild } from './find-build.ts';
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
import { isEssential, sampleValue, withoutPlaceholders } from './sample-values.ts';
import { isDatabase, kindOfVariable, SERVER_KINDS, SMTP, type DatabaseKind } from './server-kinds.ts';
import { findIgnoredBuild, type StartCommand } from './start-command.ts';
import type { Schema } from './starting-data.ts';
import type { Connection, DryRun, Login } from './dry-run.ts';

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
  /** That of SQLite. Its paths start at `base`. */
  readonly sqlite?: Schema & { readonly base: string };
  readonly stubs: readonly Address[];
}

const WEB_PORTS = [80, 443];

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
    dryRun.connections.reduce((each, connection) => withConnection(each, connection, dryRun), draft),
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
  return withSamples(connected, dryRun.unset.filter(isNeeded));
}

/** Returns the program's ignored folder, if `init` knows no command that builds it. */
export function findManualBuild({ service, start }: Draft): string | undefined {
  return start.framework || 'build' in service.scripts ? undefined : findIgnoredBuild(service.directory, start.file);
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

/** Leaves each variable that has a value as it is. */
function withSamples(draft: Draft, names: readonly string[]): Draft {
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
