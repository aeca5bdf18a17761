import { Migrator } from 'kysely/migration';
import { db } from './database.js';

async function up({ schema }) {
  await schema
    .createTable('account')
    .addColumn('id', 'integer', (column) => column.primaryKey())
    .addColumn('balance', 'integer')
    .execute();
  await schema
    .createTable('transfer')
    .addColumn('id', 'uuid', (column) => column.primaryKey())
    .addColumn('source', 'integer')
    .addColumn('target', 'integer')
    .addColumn('amount', 'integer')
    .execute();
}

const { error } = await new Migrator({ db, provider: { getMigrations: () => ({ bank: { up } }) } }).migrateToLatest();
await db.destroy();
if (error !== undefined) throw error;
