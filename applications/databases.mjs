// @ts-check
/** Services that talk to a real database. Their files are in `programs/`. */

const BANK_TABLES = '../../shared/bank-tables.sql';
const ACCOUNTS = '../../shared/accounts.sql';
const BANK_COLLECTIONS = '../../shared/bank-collections.mjs';
const ORDERS = '../../shared/orders.sql';

/** The checks for `shared/bank.mjs`. A lost update or half a transaction violates them. */
const BANK_CHECKS = {
  'each balance follows from the transfers': `
    select * from account a where balance <> 100
      + (select coalesce(sum(amount), 0) from transfer where target = a.id)
      - (select coalesce(sum(amount), 0) from transfer where source = a.id)`,
};

/** Server options for a bank whose tables come from SQL files. */
export const BANK = { sql: [BANK_TABLES, ACCOUNTS], always: BANK_CHECKS };

/**
 * Returns server options for a bank whose tables come from a migration tool.
 *
 * @param {string} command
 * @param {readonly string[]} inputs
 */
const migratedBank = (command, inputs) => ({
  migrate: { command, inputs: [...inputs, '../../shared'] },
  sql: [ACCOUNTS],
  always: BANK_CHECKS,
});

const BANK_OF_DOCUMENTS = {
  migrate: { command: `node ${BANK_COLLECTIONS}`, inputs: [BANK_COLLECTIONS] },
  always: {
    'each balance follows from the transfers': `db.accounts.aggregate([
      { $lookup: { from: 'transfers', localField: 'id', foreignField: 'target', as: 'received' } },
      { $lookup: { from: 'transfers', localField: 'id', foreignField: 'source', as: 'sent' } },
      { $project: { balance: 1, change: { $subtract: [{ $sum: '$received.amount' }, { $sum: '$sent.amount' }] } } },
      { $match: { $expr: { $ne: ['$balance', { $add: [100, '$change'] }] } } }
    ])`,
  },
};

/**
 * Returns the checks for `shared/shop.mjs`.
 *
 * @param {string} openJobs a query for the payloads of the jobs that will still run
 */
const shopChecks = (openJobs) => ({
  'an order is shipped or has a job': `
    select * from purchase where not is_shipped and id::text not in (select payload ->> 'id' from (${openJobs}) jobs)`,
  'one worker gets each attempt': 'select purchase, number from attempt group by 1, 2 having count(*) > 1',
});

/** @type {readonly import('./case.mjs').Case[]} */
export const DATABASE_CLIENTS = [
  { name: 'bullmq', packages: ['bullmq'], shows: 'flows with a retry', redis: { persistence: 'always' } },
  {
    name: 'drizzle',
    packages: ['drizzle-orm', 'drizzle-kit'],
    shows: '`drizzle-kit migrate`',
    build: ['drizzle-kit', 'generate', '--name', 'bank'],
    postgres: migratedBank('drizzle-kit migrate', ['drizzle']),
  },
  {
    name: 'drizzle-mysql',
    packages: ['drizzle-orm', 'drizzle-kit'],
    shows: '`drizzle-kit migrate`',
    build: ['drizzle-kit', 'generate', '--name', 'bank'],
    mysql: migratedBank('drizzle-kit migrate', ['drizzle']),
  },
  {
    name: 'graphile-worker',
    packages: ['graphile-worker'],
    shows: '`graphile-worker --schema-only`',
    postgres: {
      migrate: { command: 'graphile-worker --schema-only', inputs: ['../../../package-lock.json'] },
      sql: [ORDERS],
      always: shopChecks('select payload from graphile_worker._private_jobs'),
    },
    defects: [
      {
        violation: /process\/no-crash: unhandled rejection: Error: (?:read ECONNRESET|Connection terminated)/,
        description: "It crashes if a connection breaks while it records a job's result, even in plain Node.js.",
      },
    ],
  },
  {
    name: 'knex',
    packages: ['knex'],
    shows: '`knex migrate:latest`',
    postgres: migratedBank('knex migrate:latest', ['migrations']),
  },
  {
    name: 'kysely',
    packages: ['kysely'],
    shows: 'serializable transactions, and its `Migrator`',
    postgres: migratedBank('node migrate.js', ['migrate.js']),
  },
  { name: 'mongodb', packages: ['mongodb'], shows: 'transactions with retries', mongo: BANK_OF_DOCUMENTS },
  { name: 'mongoose', packages: ['mongoose'], shows: 'models in transactions', mongo: BANK_OF_DOCUMENTS },
  {
    name: 'mysql2',
    packages: ['mysql2'],
    shows: 'prepared statements',
    mysql: { ...BANK, sql: ['tables.sql', ACCOUNTS] },
  },
  { name: 'pg', packages: ['pg'], postgres: BANK },
  {
    name: 'pg-boss',
    packages: ['pg-boss'],
    shows: '`pg-boss migrate`',
    postgres: {
      migrate: {
        command: 'pg-boss migrate --connection-string "$DATABASE_URL"',
        inputs: ['../../../package-lock.json'],
      },
      sql: [ORDERS],
      always: shopChecks("select data as payload from pgboss.job where name = 'ship' and state < 'completed'"),
    },
  },
  {
    name: 'postgres',
    packages: ['postgres'],
    shows: 'postgres.js, with pipelined statements',
    postgres: BANK,
  },
  {
    name: 'prisma',
    packages: ['@prisma/client', '@prisma/adapter-pg'],
    shows: 'tables from `sql`, not from `prisma migrate`',
    // Otherwise, Prisma downloads the engine for migrations, which `generate` does not use.
    env: { PRISMA_SCHEMA_ENGINE_BINARY: '/bin/false', CHECKPOINT_DISABLE: '1' },
    build: ['prisma', 'generate'],
    postgres: BANK,
    defects: [
      {
        violation: /process\/no-crash: uncaught error: terminating connection due to administrator command/,
        description: 'It crashes if PostgreSQL ends a session right after the login, even in plain Node.js.',
      },
    ],
  },
  {
    name: 'typeorm',
    packages: ['typeorm'],
    shows: '`typeorm migration:run`',
    postgres: migratedBank('typeorm migration:run --dataSource data-source.js', ['data-source.js']),
  },
];
