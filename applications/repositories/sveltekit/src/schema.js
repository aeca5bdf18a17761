import { sqliteTable, text } from 'drizzle-orm/sqlite-core';

export const links = sqliteTable('links', { slug: text() });
