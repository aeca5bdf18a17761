/** The servers that `init` can add to a scenario. */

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
  /** Installs it in CI. The mail server has none. */
  readonly package?: SystemPackage;
}

export interface SystemPackage {
  readonly source: 'debian' | 'conda';
  readonly name: string;
}

export interface DatabaseKind extends ServerKind {
  /** The scheme of its URLs, which is also its name in the settings of most ORMs. */
  readonly scheme: string;
  /** The login for a service that names none. */
  readonly login: { readonly user?: string; readonly database: string };
  /** Whether the server refuses a wrong password. */
  readonly checksPassword: boolean;
  /** The option for files with rows. With `sql`, the database needs tables before its first write. */
  readonly rowsOption: 'sql' | 'documents';
  /** The default schema, unless a schema is the same as a database. */
  readonly schema?: string;
  /** Its client takes the user from this variable, or else from the operating system. */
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
  // The runners of GitHub have MySQL, whose packages conflict with those of MariaDB.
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
/** In the order of preference, for a service that has several clients and whose settings name no database. */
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

/** Returns the server that a variable is about. One such as `DB_HOST` is about the main database. */
export function kindOfVariable(name: string, database: DatabaseKind): ServerKind | undefined {
  const named = SERVER_KINDS.find(({ pattern }) => pattern.test(name));
  return named ?? (/database|(?:^|_)db_|typeorm/i.test(name) ? database : undefined);
}
