/** Works out which servers a service may need, and where its settings expect to find them. */
import { unescape } from 'node:querystring';
import { DRIVERS } from '../prisma/engine-packages.ts';
import { findPrisma } from '../prisma/find-prisma.ts';
import { readSources, withSiblings, type Package } from '../repository/packages.ts';
import type { Variables } from '../repository/settings.ts';
import {
  isDatabase,
  kindOfVariable,
  POSTGRES,
  SERVER_KINDS,
  SMTP,
  type DatabaseKind,
  type ServerKind,
  type SystemPackage,
} from './server-kinds.ts';

export interface Address {
  readonly host: string;
  readonly port: number;
}

export interface Server<Kind = ServerKind> extends Address {
  readonly kind: Kind;
  readonly user?: string | undefined;
  readonly database?: string | undefined;
  readonly password?: string | undefined;
  readonly schema?: string | undefined;
  readonly replicaSet?: string | undefined;
  readonly tls?: true | undefined;
  /** Set to false on a mail server if the service has no SMTP user or password. */
  readonly login?: false | undefined;
  /** Whether the service connected to this server during a dry run. */
  readonly isCalled?: boolean;
}

/** Matches empty and boolean values, so that a variable like `RESET_DATABASE=0` isn't mistaken for a database name. */
const EMPTY_OR_FLAG = /^(?:0|1|true|false|yes|no)?$/i;
/** Matches the names of variables that select a database engine, such as `DB_DIALECT`. */
export const DIALECT = /(?:DIALECT|TYPE|CLIENT|(?<!MAX_|MIN_)CONNECTION|DRIVER)$/;
const SUBSTITUTE = 'Use the `substitutes` option to replace its client with your own module';
const OTHER_DIALECT = 'If your ORM also supports PostgreSQL, MySQL or SQLite, select one of those in `env`';

/** The servers and native clients that barksim cannot run. */
export const UNSUPPORTED: readonly { name: string; clients: readonly string[]; port?: number; remedy: string }[] = [
  { name: 'SQL Server', clients: ['mssql', 'tedious'], port: 1433, remedy: OTHER_DIALECT },
  { name: 'Oracle', clients: ['oracledb'], port: 1521, remedy: OTHER_DIALECT },
  { name: 'RabbitMQ', clients: ['amqplib', '@golevelup/nestjs-rabbitmq'], port: 5672, remedy: SUBSTITUTE },
  {
    name: 'Kafka',
    clients: ['kafkajs', 'node-rdkafka', '@confluentinc/kafka-javascript'],
    port: 9092,
    remedy: SUBSTITUTE,
  },
  { name: 'Cassandra', clients: ['cassandra-driver'], port: 9042, remedy: SUBSTITUTE },
  { name: 'Memcached', clients: ['memcached', 'memjs'], port: 11_211, remedy: SUBSTITUTE },
  { name: 'the native pg-native client', clients: ['pg-native'], remedy: "Use pg's default JavaScript client" },
  {
    name: 'an HTTP-based database',
    clients: ['@neondatabase/serverless', '@vercel/postgres', '@planetscale/database'],
    remedy: 'Use a plain driver such as pg or mysql2 when the database is on localhost',
  },
];

/** Lists the dependencies of a service and its workspace siblings, plus the driver adapter if it uses Prisma. */
function dependenciesOf(service: Package): string[] {
  const prismaAdapter = DRIVERS[findPrisma(service)?.provider ?? '']?.adapter ?? [];
  return withSiblings(service)
    .flatMap(({ packages }) => Object.keys(packages))
    .concat(prismaAdapter);
}

export function serverKindsOf(service: Package): ServerKind[] {
  const names = dependenciesOf(service);
  return SERVER_KINDS.filter(({ clients }) => clients.some((name) => names.includes(name)));
}

/** Guesses a service's servers from its dependencies. If it has several database drivers, `env` decides among them. */
export function expectKinds(service: Package, env: Variables): ServerKind[] {
  const kinds = serverKindsOf(service);
  const databases = kinds.filter(isDatabase).filter(({ rowsOption }) => rowsOption !== 'sql' || !selectsSqlite(env));
  const named = databases.filter((kind) => isNamedIn(env, kind));
  return kinds.filter((kind) => !isDatabase(kind) || named.includes(kind) || kind === (named[0] ?? databases[0]));
}

function selectsSqlite(env: Variables): boolean {
  return Object.entries(env).some(
    ([name, value]) => DIALECT.test(name) && !name.includes('TEST') && /sqlite/i.test(value),
  );
}

export function isNamedIn(env: Variables, { pattern, ports }: ServerKind): boolean {
  return Object.entries(env).some(
    ([name, value]) =>
      !EMPTY_OR_FLAG.test(value) && (pattern.test(name) || pattern.test(value) || ports.includes(Number(value))),
  );
}

export function databasesOf(servers: readonly Server[]): Server<DatabaseKind>[] {
  return servers.filter((server): server is Server<DatabaseKind> => isDatabase(server.kind));
}

/**
 * Picks the database to initialize with the project's schema and the rows saved by `barksim record`. Prefers SQL
 * databases, then any that the service connected to.
 */
export function mainDatabaseOf(servers: readonly Server[]): Server<DatabaseKind> | undefined {
  const databases = databasesOf(servers);
  const withTables = databases.filter(({ kind }) => kind.rowsOption === 'sql');
  const candidates = withTables.length > 0 ? withTables : databases;
  return candidates.find(({ isCalled }) => isCalled) ?? candidates[0];
}

export function hasSqliteClient(service: Package): boolean {
  return dependenciesOf(service).some((name) => /sqlite|libsql/.test(name));
}

export function hasDatabaseClient(service: Package): boolean {
  if (serverKindsOf(service).some(isDatabase) || hasSqliteClient(service)) return true;
  // `node:sqlite` is built in, so it doesn't appear in the dependencies.
  return readSources(service.directory).some((text) => text.includes('node:sqlite'));
}

export function systemPackagesOf(
  service: Package,
  kinds: readonly ServerKind[] = serverKindsOf(service),
): SystemPackage[] {
  return [...new Set(kinds)].flatMap((kind) => kind.package ?? []);
}

/** Returns a warning for each unsupported server that the service has a client for. */
export function describeUnsupported(service: Package): string[] {
  const names = dependenciesOf(service);
  return UNSUPPORTED.flatMap(({ name, clients, remedy }) => {
    const client = clients.find((each) => names.includes(each));
    return client === undefined
      ? []
      : [`The service depends on ${client}, so it may need ${name}, which barksim cannot run. ${remedy}.`];
  });
}

export function isLocal(host: string): boolean {
  return /^(?:localhost|127\.[\d.]+|\[?::1?]?|0\.0\.0\.0)$/.test(host);
}

export function nodeNameOf(servers: readonly Server[], server: Server): string {
  const { kind, host, port } = server;
  if (!isLocal(host)) return host;
  return servers.some((other) => other !== server && other.kind.node === kind.node)
    ? `${kind.node}-${port}`
    : kind.node;
}

/** Guesses a server's address and login from `env`. `init` later runs the service, and corrects any wrong guesses. */
export function expectServer(kind: ServerKind, env: Variables, database: DatabaseKind = POSTGRES): Server {
  const entries = Object.entries(env).filter(
    ([name, value]) => !EMPTY_OR_FLAG.test(value) && !/TEST|SHADOW|PGADMIN/.test(name),
  );
  const url = entries
    .map(([, value]) => URL.parse(value))
    .find((each) => each?.host && kind.pattern.test(each.protocol));
  const valueOf = (end: RegExp): string | undefined =>
    entries.find(([name]) => kindOfVariable(name, database) === kind && end.test(name))?.[1];
  const host = url?.hostname ?? valueOf(/HOST(?:NAME)?$/)?.match(/^[\w.-]+$/)?.[0] ?? 'localhost';
  const port = Number(url ? url.port : valueOf(/(?<!CLIENT_|UI_)PORT$/)) || kind.ports[0]!;
  const user = unescape(url?.username ?? '') || valueOf(/USER(?:_?NAME)?$/);
  const password = unescape(url?.password ?? '') || valueOf(/(?:PASS|PASSWORD|PWD)$/);
  if (kind === SMTP) return { kind, host, port, login: user && password ? undefined : false };
  if (!isDatabase(kind)) return { kind, host, port };
  return {
    kind,
    host,
    port,
    ...(kind.checksPassword ? user && password && { user, password } : { user }),
    database: url?.pathname.slice(1) || valueOf(/(?:(?<!USER)_NAME|DATABASE|_DB)$/)?.match(/^[^/]+$/)?.[0],
    // `schema` is a Prisma-specific URL parameter.
    schema: kind.schema && url?.searchParams.getAll('schema').find((name) => name !== kind.schema),
    tls: (kind === POSTGRES && /\bssl(?:=true|mode=(?!disable))/.test(url?.search ?? '')) || undefined,
    replicaSet: url?.searchParams.get('replicaSet') ?? undefined,
  };
}
