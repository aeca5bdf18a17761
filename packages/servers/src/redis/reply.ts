/** Replies in RESP2 and RESP3. Strings have one character for each byte. */

export type Protocol = 2 | 3;

/** Text is a bulk string. Replies that only RESP3 can express have a `kind`. */
export type Reply = string | number | bigint | null | readonly Reply[] | TypedReply;

export type TypedReply =
  | { readonly kind: 'status'; readonly text: string }
  | { readonly kind: 'error'; readonly text: string }
  | { readonly kind: 'double'; readonly value: number }
  | { readonly kind: 'null-array' }
  | { readonly kind: 'map' | 'pairs'; readonly entries: readonly (readonly [Reply, Reply])[] }
  | { readonly kind: 'set' | 'push'; readonly items: readonly Reply[] };

/** What RESP2 can express. */
export type PlainReply =
  | string
  | number
  | bigint
  | null
  | readonly PlainReply[]
  | Extract<TypedReply, { readonly kind: 'status' | 'error' | 'null-array' }>;

export const status = (text: string): Reply => ({ kind: 'status', text });
export const double = (value: number): Reply => ({ kind: 'double', value });
export const OK = status('OK');
export const NULL_ARRAY: Reply = { kind: 'null-array' };

/** An error that the client gets. Its message starts with a code. */
export class RedisError extends Error {}

function formatDouble(value: number): string {
  if (Number.isFinite(value)) return Object.is(value, -0) ? '-0' : String(value);
  return value > 0 ? 'inf' : '-inf';
}

/** Returns the reply as RESP2 and scripts see it. */
export function toPlain(reply: Reply): PlainReply {
  if (reply === null || typeof reply !== 'object') return reply;
  if (!('kind' in reply)) return reply.map(toPlain);
  switch (reply.kind) {
    case 'status':
    case 'error':
    case 'null-array':
      return reply;
    case 'double':
      return formatDouble(reply.value);
    case 'map':
    case 'pairs':
      return reply.entries.flat().map(toPlain);
    case 'set':
    case 'push':
      return reply.items.map(toPlain);
  }
}

/** Scripts and arguments can contain line breaks. */
const inOneLine = (text: string): string => text.replace(/[\r\n]/g, ' ');

const encodeAll = (type: string, length: number, replies: readonly Reply[], protocol: Protocol): string =>
  `${type}${length}\r\n${replies.map((reply) => encodeReply(reply, protocol)).join('')}`;

export function encodeReply(full: Reply, protocol: Protocol): string {
  const reply: Reply = protocol === 2 ? toPlain(full) : full;
  if (reply === null) return protocol === 2 ? '$-1\r\n' : '_\r\n';
  if (typeof reply === 'string') return `$${reply.length}\r\n${reply}\r\n`;
  if (typeof reply !== 'object') return `:${reply}\r\n`;
  if (!('kind' in reply)) return encodeAll('*', reply.length, reply, protocol);
  switch (reply.kind) {
    case 'status':
      return `+${inOneLine(reply.text)}\r\n`;
    case 'error':
      return `-${inOneLine(reply.text)}\r\n`;
    case 'double':
      return `,${formatDouble(reply.value)}\r\n`;
    case 'null-array':
      return protocol === 2 ? '*-1\r\n' : '_\r\n';
    case 'map':
      return encodeAll('%', reply.entries.length, reply.entries.flat(), protocol);
    case 'pairs':
      return encodeAll('*', reply.entries.length, reply.entries, protocol);
    case 'set':
      return encodeAll('~', reply.items.length, reply.items, protocol);
    case 'push':
      return encodeAll('>', reply.items.length, reply.items, protocol);
  }
}
