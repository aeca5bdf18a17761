/** The table of protocols. No other file detects a protocol. */
import { shownBytes } from './bytes.ts';
import { HTTP } from './http/http.ts';
import { HTTP2 } from './http2/http2.ts';
import { MONGO } from './mongo/mongo.ts';
import { MYSQL } from './mysql/mysql.ts';
import { POSTGRES } from './postgres/postgres.ts';
import type { Protocol, Side } from './protocol.ts';
import { REDIS } from './redis/redis.ts';
import { TEXT } from './text/text.ts';
import { WEBSOCKET } from './websocket/websocket.ts';

/** The first one that recognizes the bytes reads them. */
export const PROTOCOLS: readonly Protocol[] = [
  // Its preface looks like a request of HTTP/1.
  HTTP2,
  HTTP,
  WEBSOCKET,
  // The messages of these two start with a length, which may look like the type of a message of the next ones.
  MONGO,
  MYSQL,
  POSTGRES,
  REDIS,
];

/**
 * Returns the protocol of a connection from the first write of a side. Undefined if only the client can tell it. The first
 * write of the client always decides, because a fault may target it.
 */
export function detectInWrite(bytes: string, from: Side, protocols: readonly Protocol[]): Protocol | undefined {
  if (from === 'server') return protocols.find((protocol) => protocol.isGreeting?.(bytes));
  return protocols.find((protocol) => protocol.isStart?.(bytes)) ?? TEXT;
}

/**
 * The same from the first packets of a side. Undefined if they need more bytes, because a reset may cut a write anywhere.
 * Reading may begin in the middle of a connection, so either side may seem to start it.
 */
export function detectInPackets(bytes: string, from: Side, protocols: readonly Protocol[]): Protocol | undefined {
  if (protocols.some((protocol) => protocol.isCutStart?.(bytes, from))) return undefined;
  return detectInWrite(bytes, 'server', protocols) ?? detectInWrite(bytes, 'client', protocols);
}

export function detectUpgrade(upgrade: string, protocols: readonly Protocol[]): Protocol {
  return protocols.find((protocol) => protocol.upgrade === upgrade.toLowerCase()) ?? TEXT;
}

/** Names the first request or response that starts in a packet, such as `POST /orders`. */
export function namePacket(bytes: string, protocols = PROTOCOLS): string | undefined {
  return firstText(protocols, (protocol) => protocol.nameStart?.(bytes));
}

/** Returns the requests, statements, commands or results in a packet as one line. Other text remains as it is. */
export function summarizePacket(bytes: string, to: Side = 'server', protocols = PROTOCOLS): string {
  return firstText(protocols, (protocol) => protocol.summarize?.(bytes, to)) ?? shownBytes(bytes);
}

function firstText(
  protocols: readonly Protocol[],
  read: (protocol: Protocol) => string | undefined,
): string | undefined {
  for (const protocol of protocols) {
    const text = read(protocol);
    if (text !== undefined && text !== '') return text;
  }
  return undefined;
}
