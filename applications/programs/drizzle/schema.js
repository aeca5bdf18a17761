import { integer, pgTable, uuid } from 'drizzle-orm/pg-core';

export const accounts = pgTable('account', { id: integer().primaryKey(), balance: integer().notNull() });

export const transfers = pgTable('transfer', {
  id: uuid().primaryKey(),
  source: integer().notNull(),
  target: integer().notNull(),
  amount: integer().notNull(),
});
