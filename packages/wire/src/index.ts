/** Reads the bytes of HTTP, HTTP/2, PostgreSQL and Redis as typed calls. */
export { shownBytes } from './bytes.ts';
export * from './call-kinds.ts';
export * from './http/http-text.ts';
export * from './http/message-reader.ts';
export { Mask, maskText, maskVariable } from './masks/mask.ts';
export * from './packet-text.ts';
export * from './redis/redis-text.ts';
export * from './sql/secret-values.ts';
export * from './sql/statement-text.ts';
export * from './sql/statement.ts';
