/** The sessions and messages of PostgreSQL, for the relay in front of the real server. */
export * from './conversation.ts';
export { encodeLogin, encodeMessage } from './messages.ts';
