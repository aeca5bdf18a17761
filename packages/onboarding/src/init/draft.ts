/** A draft describes a service's scenario as data. It is inferred from the repository, then refined by dry runs. */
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
  UNSUPPORTED,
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
  /** The absolute path of the project that the scenario is written to. */
  readonly base: string;
  /** The temporary project copy that dry runs write their files to. */
  readonly copy: ProjectCopy;
  readonly service: Package;
  readonly start: StartCommand;
  readonly env: Variables;
  /** The environment variables before `init` filled in or replaced any values. */
  readonly givenEnv: Variables;
  readonly servers: readonly Server[];
  readonly prisma: Prisma | undefined;
  readonly build?: CodeBuild;
  /** How to create the main database server's tables and seed data. */
  readonly schema: Schema;
  /** How to create the SQLite database's tables and seed data. Its paths are relative to `sqlite.base`. */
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
  const scriptEnv = Object.entries(start.env).filter(([, value]) => !value.includes('$'));
  const { NODE_OPTIONS: _, ...given } = { ...settings, ...Object.fromEntries(scriptEnv) };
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
  const needsValue = (name: string): boolean => env[name] === '' && isEssential(name, main);
  const filled = withSamples(draft, Object.keys(env).filter(needsValue));
  return { ...filled, servers: serversOf(filled.env) };
}

/**
 * Derives `PORT` from the app's URL, because env templates usually set only the URL. Also tells Auth.js to trust the
 * host, which it otherwise does only in development.
 */
function frameworkDefaults({ packages }: Package, env: Variables): Variables {
  const [port] = Object.entries(env).flatMap(([name, value]) =>
    /^(?:ORIGIN|(?:\w*PUBLIC_)?(?:NEXTAUTH|(?:BETTER_)?AUTH|APP|SITE)_URL)$/.test(name)
      ? (/^http:\/\/localhost:(\d+)/.exec(value)?.[1] ?? [])
      : [],
  );
  const hasAuthJs = Object.keys(packages).some((name) => /^(?:next-auth$|@auth\/)/.test(name));
  return { ...(port !== undefined && { PORT: port }), ...(hasAuthJs && { AUTH_TRUST_HOST: 'true' }) };
}

/** Sets Prisma's database URL up front, because a dry run can't detect that Prisma's engine read an unset variable. */
function withPrismaUrl(env: Variables, prisma: Prisma | undefined, main: DatabaseKind | undefined): Variables {
  if (prisma?.variable === undefined || env[prisma.variable]) return env;
  return {
    ...env,
    [prisma.variable]: prisma.provider === 'sqlite' ? 'file:./dev.db' : sampleValue('DATABASE_URL', env, main),
  };
}

/** Adds the servers, stubs, logins and variables that a dry run showed to be missing from the draft. */
export function amend(draft: Draft, dryRun: DryRun): Draft {
  let connected = draft;
  for (const connection of dryRun.connections) connected = withConnection(connected, connection, dryRun);
  for (const server of databasesOf(connected.servers)) connected = withLogin(connected, server, dryRun);
  // A service that already logs in has working database defaults, which sample values would override.
  const main = mainDatabaseOf(draft.servers);
  const lacksLogin =
    main !== undefined && dryRun.tlsRequests.length === 0 && findLogin(draft, main, dryRun) === undefined;
  const hasRandomPort = dryRun.ports.some((port) => port >= FIRST_EPHEMERAL_PORT);
  // Dry runs rarely send email, so we usually can't observe the service's default SMTP port.
  const hasIdleMail = connected.servers.some(({ kind, isCalled }) => kind === SMTP && isCalled !== true);
  const isNeeded = (name: string): boolean =>
    isEssential(name, lacksLogin ? main.kind : undefined) ||
    (hasRandomPort && name.endsWith('PORT')) ||
    (hasIdleMail && SMTP.pattern.test(name) && name.endsWith('_PORT'));
  return withSamples(connected, dryRun.unset.filter(isNeeded));
}

/** Returns the git-ignored folder that contains the program, unless `init` knows how to build it. */
export function findManualBuild({ service, start }: Draft): string | undefined {
  return start.framework || 'build' in service.scripts ? undefined : findIgnoredBuild(service.directory, start.file);
}

export function schemaOf({ schema, sqlite }: Draft): Schema {
  return sqlite ?? schema;
}

/** Whether two drafts differ in a way that could affect a run. */
export function differs(left: Draft, right: Draft): boolean {
  const textOf = (draft: Draft): string =>
    JSON.stringify(draft, (key, value) => (key === 'isCalled' ? undefined : value));
  return textOf(left) !== textOf(right);
}

/** Assigns sample values to the named variables, skipping any that already have a value. */
function withSamples(draft: Draft, names: readonly string[]): Draft {
  const samples = names
    .filter((name) => !draft.env[name])
    .map((name) => [name, sampleValue(name, draft.env, mainDatabaseOf(draft.servers)?.kind)]);
  return { ...draft, env: { ...draft.env, ...Object.fromEntries(samples) } };
}

/** Returns the unsupported server that a connection appears to target, if any. */
export function findUnsupported({ port, packages }: Connection): (typeof UNSUPPORTED)[number] | undefined {
  return UNSUPPORTED.find(
    (each) => each.port !== undefined && (each.port === port || each.clients.includes(packages[0] ?? '')),
  );
}

function withConnection(draft: Draft, connection: Connection, dryRun: DryRun): Draft {
  const { host, port, packages } = connection;
  const isSame = (other: Address): boolean => isSameAddress(connection, other);
  const known = draft.servers.find((server) => leadsTo(connection, server, draft));
  if (known !== undefined) return withServer(draft, known, { ...known, isCalled: true });
  // A node can take any valid host name, but it can't choose its IP address.
  const isOutOfReach = isLocal(host) ? dryRun.ports.includes(port) : isIP(host) !== 0 || !/^[\w.-]+$/.test(host);
  if (isOutOfReach || draft.stubs.some(isSame)) return draft;
  // A client library may also call a web API, so never treat an HTTP port as one of the known servers.
  const kind = WEB_PORTS.includes(port)
    ? undefined
    : (SERVER_KINDS.find(({ clients }) => clients.includes(packages[0] ?? '')) ??
      SERVER_KINDS.find(({ ports }) => ports.includes(port)));
  if (kind === undefined)
    return findUnsupported(connection) ? draft : { ...draft, stubs: [...draft.stubs, { host, port }] };
  const isInUse = (server: Server): boolean =>
    server.isCalled === true &&
    dryRun.connections.some((each) => each.host === server.host && each.port === server.port);
  const expected = draft.servers.find((server) => server.kind === kind && !isInUse(server));
  // A service with several drivers may use a different database than the one `init` guessed.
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

/** Whether an address refers to the server. Its node name counts too, because a replica set advertises that name. */
function leadsTo(address: Address, server: Server, { servers }: Draft): boolean {
  return [server.host, nodeNameOf(servers, server)].some((host) => isSameAddress(address, { ...server, host }));
}

/**
 * Returns the login that the service used for this server in the dry run. If there are several, prefers one that names
 * a non-default database. Skips logins without a user name if the server needs one.
 */
function findLogin(draft: Draft, server: Server<DatabaseKind>, { logins }: DryRun): Login | undefined {
  const usual = server.kind.login;
  const own = logins.filter((login) => leadsTo(login, server, draft) && (login.user || usual.user === undefined));
  return own.find(({ database = usual.database }) => database !== usual.database) ?? own[0];
}

function withLogin(draft: Draft, server: Server<DatabaseKind>, dryRun: DryRun): Draft {
  const { kind } = server;
  if (!server.tls && dryRun.tlsRequests.some((each) => leadsTo(each, server, draft)))
    return withServer(draft, server, { ...server, tls: true });
  const login = findLogin(draft, server, dryRun);
  if (login === undefined) {
    // With no user configured, the client falls back to the OS user, which a simulated process doesn't have.
    const lacksUser = dryRun.logins.some((each) => leadsTo(each, server, draft));
    const hasOwnVariable = dryRun.unset.some((name) => kindOfVariable(name, kind) === kind);
    return kind.userVariable && lacksUser && !hasOwnVariable ? withSamples(draft, [kind.userVariable]) : draft;
  }
  const changes = (['user', 'database'] as const)
    .filter((name) => login[name] !== undefined && login[name] !== (server[name] ?? kind.login[name]))
    .map((name) => [name, login[name]]);
  // The password can't be observed on the wire, so look for it again in case a variable was added since.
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
