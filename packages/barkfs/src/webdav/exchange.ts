/** A request of an authenticated client, and its reply. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { posix } from 'node:path';
import type { Element } from '@xmldom/xmldom';
import type { FileSystem } from '../gateway/file-system.ts';
import { HttpError } from '../gateway/http-error.ts';
import type { Grant } from '../gateway/tokens.ts';
import type { Locks } from './locks.ts';
import { parseXml } from './xml.ts';

const MAX_XML_BYTES = 16 * 1_024;

export interface Exchange {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  readonly path: string;
  readonly grant: Grant;
  readonly files: FileSystem;
  readonly locks: Locks;
}

export function headerOf({ request }: Exchange, name: string): string | undefined {
  return request.headers[name]?.toString();
}

export async function* bodyOf({ request }: Exchange, maxBytes: number): AsyncGenerator<Buffer> {
  const check = (bytes: number): void => {
    if (bytes > maxBytes) throw new HttpError(413, `too large: expected at most ${maxBytes} bytes`);
  };
  check(Number(request.headers['content-length'] ?? 0));
  let bytes = 0;
  // The connection stays open for the reply.
  for await (const part of request.iterator({ destroyOnReturn: false })) {
    check((bytes += part.length));
    yield part;
  }
}

/** Returns undefined if the request has no body. */
export async function xmlOf(exchange: Exchange): Promise<Element | undefined> {
  const parts: Buffer[] = [];
  for await (const part of bodyOf(exchange, MAX_XML_BYTES)) parts.push(part);
  return parts.length === 0 ? undefined : parseXml(Buffer.concat(parts).toString());
}

export function reply({ response }: Exchange, status: number): void {
  response.statusCode = status;
  response.end();
}

/** `content` uses the prefix `D` for WebDAV's elements. */
export function replyWithXml({ response }: Exchange, status: number, root: string, content: string): void {
  response.statusCode = status;
  response.setHeader('content-type', 'application/xml; charset=utf-8');
  response.end(`<?xml version="1.0" encoding="utf-8"?>\n<D:${root} xmlns:D="DAV:">${content}</D:${root}>\n`);
}

export async function requireParent({ files }: Exchange, path: string): Promise<void> {
  const parent = posix.dirname(path);
  if (parent !== '/' && (await files.find(parent))?.kind !== 'directory')
    throw new HttpError(409, `${parent}: no such directory`);
}
