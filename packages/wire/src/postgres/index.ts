/** The sessions and messages of PostgreSQL, for the relay in front of the real server. */
export * from './conversation.ts';
export * from './messages.ts';
export * from './sql-calls.ts';
