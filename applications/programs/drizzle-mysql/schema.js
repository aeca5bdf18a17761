import { char, int, mysqlTable } from 'drizzle-orm/mysql-core';

export const accounts = mysqlTable('account', { id: int().primaryKey(), balance: int().notNull() });

export const transfers = mysqlTable('transfer', {
  id: char({ length: 36 }).primaryKey(),
  source: int().notNull(),
  target: int().notNull(),
  amount: int().notNull(),
});
