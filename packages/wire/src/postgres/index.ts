/** PostgreSQL sessions and messages, exported for the relay that sits in front of the real server. */
export * from './conversation.ts';
export { encodeLogin, encodeMessage } from './messages.ts';
