/** The servers that a service may need: how `init` recognizes them, and where the settings expect them. */
import { withSiblings, type Package } from '../repository/packages.ts';
import type { Variables } from '../repository/settings.ts';

export interface Address {
  readonly host: string;
  readonly port: number;
}

export interface ServerKind {
  /** The name of its node, if the service calls it at `localhost`. */
  readonly node: string;
  /** The function of `barksim/servers`. */
  readonly create: string;
  readonly clients: readonly string[];
  /** The first one is the default of `create`. */
  readonly ports: readonly number[];
  /** Matches the schemes of its URLs, and the names of its variables. */
  readonly pattern: RegExp;
}

export interface Server extends Address {
  readonly kind: ServerKind;
  readonly user?: string | undefined;
  readonly database?: string | undefined;
  /** Whether the service has connected to it in a trial. */
  readonly isCalled?: boolean;
}

/** These use streams, which the model of Redis lacks. */
const REAL_REDIS_CLIENTS = ['bull', 'bullmq', '@nestjs/bullmq'];

export const POSTGRES: ServerKind = {
  node: 'db',
  create: 'postgresServer',
  clients: [
    'pg',
    'postgres',
    'pg-promise',
    'slonik',
    '@prisma/adapter-pg',
    '@mikro-orm/postgresql',
    '@fastify/postgres',
    'pg-boss',
    'graphile-worker',
  ],
  ports: [5432],
  pattern: /postgres|^pg|database|(?:^|_)db_|typeorm/i,
};
export const REDIS: ServerKind = {
  node: 'redis',
  create: 'redisServer',
  clients: [
    'redis',
    '@redis/client',
    'ioredis',
    '@adonisjs/redis',
    '@fastify/redis',
    '@keyv/redis',
    ...REAL_REDIS_CLIENTS,
  ],
  ports: [6379],
  pattern: /redis/i,
};
export const SMTP: ServerKind = {
  node: 'mail',
  create: 'smtpServer',
  clients: ['nodemailer', 'emailjs', '@nestjs-modules/mailer', '@adonisjs/mail', 'email-templates'],
  ports: [1025, 25, 465, 587, 2525],
  pattern: /smtp|mail/i,
};
export const SERVER_KINDS: readonly ServerKind[] = [
  REDIS,
  SMTP,
  POSTGRES,
  { node: 'nats', create: 'natsServer', clients: ['nats', '@nats-io/transport-node'], ports: [4222], pattern: /nats/i },
  { node: 'kafka', create: 'kafkaServer', clients: ['kafkajs'], ports: [9092], pattern: /kafka/i },
];

const SUBSTITUTE = 'Replace its client with a module of your own, in the option `substitutes`';
const OTHER_DIALECT = 'If your ORM also supports PostgreSQL or SQLite, select that in `env`';

/** The servers and native clients that barksim cannot run. */
export const LACKING: readonly { name: string; clients: readonly string[]; port?: number; remedy: string }[] = [
  { name: 'MongoDB', clients: ['mongodb', 'mongoose'], port: 27_017, remedy: SUBSTITUTE },
  { name: 'MySQL', clients: ['mysql', 'mysql2', 'mariadb', '@fastify/mysql'], port: 3306, remedy: OTHER_DIALECT },
  { name: 'SQL Server', clients: ['mssql', 'tedious'], port: 1433, remedy: OTHER_DIALECT },
  { name: 'Oracle', clients: ['oracledb'], port: 1521, remedy: OTHER_DIALECT },
  { name: 'RabbitMQ', clients: ['amqplib', '@golevelup/nestjs-rabbitmq'], port: 5672, remedy: SUBSTITUTE },
  { name: 'Cassandra', clients: ['cassandra-driver'], port: 9042, remedy: SUBSTITUTE },
  { name: 'Memcached', clients: ['memcached', 'memjs'], port: 11_211, remedy: SUBSTITUTE },
  { name: 'the native client pg-native', clients: ['pg-native'], remedy: 'Use the default client of pg' },
  { name: 'librdkafka', clients: ['node-rdkafka', '@confluentinc/kafka-javascript'], remedy: 'Use kafkajs' },
  { name: 'the native engine of Prisma', clients: ['@prisma/client'], remedy: 'Use Prisma 7 with @prisma/adapter-pg' },
];

function dependenciesOf(service: Package): string[] {
  return withSiblings(service).flatMap(({ packages }) => Object.keys(packages));
}

export function serverKindsOf(service: Package): ServerKind[] {
  const names = dependenciesOf(service);
  return SERVER_KINDS.filter(({ clients }) => clients.some((name) => names.includes(name)));
}

export function hasSqliteClient(service: Package): boolean {
  return dependenciesOf(service).some((name) => /sqlite|libsql/.test(name));
}

export function needsRealRedis(service: Package): boolean {
  return dependenciesOf(service).some((name) => REAL_REDIS_CLIENTS.includes(name));
}

export function debianPackagesOf(service: Package, kinds: readonly ServerKind[] = serverKindsOf(service)): string[] {
  return [...(kinds.includes(POSTGRES) ? ['postgresql'] : []), ...(needsRealRedis(service) ? ['redis-server'] : [])];
}

/** Returns a sentence for each dependency that leads to something which barksim lacks. */
export function describeLacking(service: Package): string[] {
  const all = dependenciesOf(service);
  const hasAdapter = all.some((name) => name.startsWith('@prisma/adapter-'));
  const names = all.filter((name) => !(hasAdapter && name === '@prisma/client'));
  return LACKING.flatMap(({ name, clients, remedy }) => {
    const client = clients.find((each) => names.includes(each));
    return client === undefined
      ? []
      : [`The service may need ${name}, which barksim cannot run: it depends on ${client}. ${remedy}.`];
  });
}

export function isLocal(host: string): boolean {
  return /^(?:localhost|127\.[\d.]+|\[?::1?]?|0\.0\.0\.0)$/.test(host);
}

/** Guesses the address of a server from the names of variables. A trial corrects it, once the service connects. */
export function expectServer(kind: ServerKind, env: Variables): Server {
  const entries = Object.entries(env).filter(([name, value]) => value !== '' && !/TEST|SHADOW|PGADMIN/.test(name));
  const url = entries
    .map(([, value]) => URL.parse(value))
    .find((each) => each?.host && kind.pattern.test(each.protocol));
  const valueOf = (end: RegExp): string | undefined =>
    entries.find(([name]) => SERVER_KINDS.find(({ pattern }) => pattern.test(name)) === kind && end.test(name))?.[1];
  const host = url?.hostname ?? valueOf(/HOST(?:NAME)?$/)?.match(/^[\w.-]+$/)?.[0] ?? 'localhost';
  const port = Number(url ? url.port : valueOf(/(?<!CLIENT_|UI_)PORT$/)) || kind.ports[0]!;
  if (kind !== POSTGRES) return { kind, host, port };
  const user = url?.username || valueOf(/USER(?:_?NAME)?$/);
  return { kind, host, port, user, database: url?.pathname.slice(1) || valueOf(/(?:(?<!USER)_NAME|DATABASE|_DB)$/) };
}
