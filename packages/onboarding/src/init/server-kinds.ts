/** The servers that `init` can add to a scenario. */

export interface ServerKind {
  /** The node name to use if the service connects to this server on `localhost`. */
  readonly node: string;
  /** The name of the `barksim/servers` function that creates the server. */
  readonly create: string;
  readonly clients: readonly string[];
  /** The server's well-known ports, starting with its default port. */
  readonly ports: readonly number[];
  /** Matches the server's URL schemes and variable names. */
  readonly pattern: RegExp;
  /** The package to install in CI. The mail server is built in, so it doesn't need one. */
  readonly package?: SystemPackage;
}

export interface SystemPackage {
  readonly source: 'debian' | 'conda';
  readonly name: string;
}

export interface DatabaseKind extends ServerKind {
  /** The URL scheme, which most ORMs also use as the dialect name. */
  readonly scheme: string;
  /** The default login, used if the service doesn't configure one. */
  readonly login: { readonly user?: string; readonly database: string };
  /** Whether the server rejects a wrong password. */
  readonly checksPassword: boolean;
  /** The server option that loads data files. If it is `sql`, the database also needs its tables created up front. */
  readonly rowsOption: 'sql' | 'documents';
  /** The default schema, for servers that distinguish schemas from databases. */
  readonly schema?: string;
  /** The variable that the client reads its user from before falling back to the OS user. */
  readonly userVariable?: string;
}

export const POSTGRES: DatabaseKind = {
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
  pattern: /postgres|^pg/i,
  package: { source: 'debian', name: 'postgresql' },
  scheme: 'postgres',
  login: { user: 'postgres', database: 'postgres' },
  checksPassword: false,
  rowsOption: 'sql',
  schema: 'public',
  userVariable: 'PGUSER',
};
export const MYSQL: DatabaseKind = {
  node: 'db',
  create: 'mysqlServer',
  clients: [
    'mysql2',
    'mysql',
    'mariadb',
    '@prisma/adapter-mariadb',
    '@mikro-orm/mysql',
    '@mikro-orm/mariadb',
    '@fastify/mysql',
  ],
  ports: [3306],
  pattern: /mysql|maria/i,
  // GitHub's runners come with MySQL, whose packages conflict with MariaDB's.
  package: { source: 'debian', name: 'default-mysql-server' },
  scheme: 'mysql',
  login: { user: 'root', database: 'test' },
  checksPassword: false,
  rowsOption: 'sql',
};
export const MONGO: DatabaseKind = {
  node: 'mongo',
  create: 'mongoServer',
  clients: ['mongodb', 'mongoose', '@mikro-orm/mongodb', '@fastify/mongodb', 'agenda'],
  ports: [27_017],
  pattern: /mongo/i,
  package: { source: 'conda', name: 'mongodb' },
  scheme: 'mongodb',
  login: { database: 'test' },
  checksPassword: true,
  rowsOption: 'documents',
};
/** Databases in order of preference, for services that have several drivers but don't configure any of them. */
const DATABASE_KINDS: readonly DatabaseKind[] = [POSTGRES, MYSQL, MONGO];
const REDIS: ServerKind = {
  node: 'redis',
  create: 'redisServer',
  clients: [
    'redis',
    '@redis/client',
    'ioredis',
    '@adonisjs/redis',
    '@fastify/redis',
    '@keyv/redis',
    'bull',
    'bullmq',
    '@nestjs/bullmq',
  ],
  ports: [6379],
  pattern: /redis/i,
  package: { source: 'debian', name: 'redis-server' },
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
  ...DATABASE_KINDS,
  {
    node: 'nats',
    create: 'natsServer',
    clients: ['nats', '@nats-io/transport-node'],
    ports: [4222],
    pattern: /nats/i,
    package: { source: 'debian', name: 'nats-server' },
  },
];

export function isDatabase(kind: ServerKind): kind is DatabaseKind {
  return 'scheme' in kind;
}

/** Returns the kind of server that a variable configures. Generic names like `DB_HOST` refer to the main database. */
export function kindOfVariable(name: string, database: DatabaseKind): ServerKind | undefined {
  const named = SERVER_KINDS.find(({ pattern }) => pattern.test(name));
  return named ?? (/database|(?:^|_)db_|typeorm/i.test(name) ? database : undefined);
}
