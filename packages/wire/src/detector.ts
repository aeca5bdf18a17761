/** The protocol registry. All protocol detection goes through this file. */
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

/** The supported protocols, in detection order. The first match wins. */
export const PROTOCOLS: readonly Protocol[] = [
  // HTTP/2 goes first, because its preface looks like an HTTP/1 request.
  HTTP2,
  HTTP,
  WEBSOCKET,
  // MongoDB and MySQL messages start with a length, which could be mistaken for a PostgreSQL or Redis type byte.
  MONGO,
  MYSQL,
  POSTGRES,
  REDIS,
];

/**
 * Detects the protocol from one side's first write. Returns undefined for an unrecognized server greeting. An
 * unrecognized client write falls back to `TEXT`, so that faults can still target it.
 */
export function detectInWrite(bytes: string, from: Side): Protocol | undefined {
  if (from === 'server') return PROTOCOLS.find((protocol) => protocol.isGreeting?.(bytes));
  return PROTOCOLS.find((protocol) => protocol.isStart?.(bytes)) ?? TEXT;
}

/**
 * Detects the protocol from one side's first packets. Returns undefined if more bytes are needed, since a reset can
 * truncate a write anywhere. Reading may begin mid-connection, so either side may appear to be the client.
 */
export function detectInPackets(bytes: string, from: Side): Protocol | undefined {
  if (PROTOCOLS.some((protocol) => protocol.isCutStart?.(bytes, from))) return undefined;
  return detectInWrite(bytes, 'server') ?? detectInWrite(bytes, 'client');
}

export function detectUpgrade(upgrade: string): Protocol {
  return PROTOCOLS.find((protocol) => protocol.upgrade === upgrade.toLowerCase()) ?? TEXT;
}

/** Returns a label, such as `POST /orders`, for the first request or response that starts in a packet. */
export function namePacket(bytes: string): string | undefined {
  return firstText((protocol) => protocol.nameStart?.(bytes));
}

/** Summarizes a packet's requests, statements, commands or results on one line. Other text is returned as is. */
export function summarizePacket(bytes: string, to: Side = 'server'): string {
  return firstText((protocol) => protocol.summarize?.(bytes, to)) ?? shownBytes(bytes);
}

function firstText(read: (protocol: Protocol) => string | undefined): string | undefined {
  for (const protocol of PROTOCOLS) {
    const text = read(protocol);
    if (text !== undefined && text !== '') return text;
  }
  return undefined;
}
