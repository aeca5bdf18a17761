/** A request of an authenticated client, and its reply. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { posix } from 'node:path';
import { pipeline } from 'node:stream/promises';
import type { Element } from '@xmldom/xmldom';
import type { FileSystem } from '../files/file-system.ts';
import { HttpError, ignoring } from '../http-error.ts';
import type { RequestLimits } from '../access/request-limits.ts';
import type { Grant } from '../access/tokens.ts';
import type { Locks } from './locks.ts';
import { parseXml } from './xml.ts';

const MAX_XML_BYTES = 16 * 1_024;
const XML_PIECE_LENGTH = 64 * 1_024;

export interface Exchange {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  readonly path: string;
  readonly grant: Grant;
  /** Throws if the token has been revoked since the request began. */
  readonly authenticate: () => Grant;
  readonly limits: RequestLimits;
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

/** The content uses the prefix `D` for WebDAV's elements. A long reply is produced as the client reads it. */
export async function replyWithXml(
  { response }: Exchange,
  status: number,
  root: string,
  content: Iterable<string>,
): Promise<void> {
  response.statusCode = status;
  response.setHeader('content-type', 'application/xml; charset=utf-8');
  const pieces = documentOf(root, content);
  const first: string = pieces.next().value;
  if (first.length < XML_PIECE_LENGTH) return void response.end(first);
  response.write(first);
  await pipeline(pieces, response);
}

/** Only the last piece is shorter than `XML_PIECE_LENGTH`. */
function* documentOf(root: string, content: Iterable<string>): Generator<string> {
  let piece = `<?xml version="1.0" encoding="utf-8"?>\n<D:${root} xmlns:D="DAV:">`;
  for (const part of content) {
    piece += part;
    if (piece.length < XML_PIECE_LENGTH) continue;
    yield piece;
    piece = '';
  }
  yield `${piece}</D:${root}>\n`;
}

/** For `catch`, after an operation that creates an entry: a missing parent is a conflict. */
export function refuseOrphan(path: string): (error: unknown) => never {
  return (error) => {
    ignoring(404)(error);
    throw new HttpError(409, `${posix.dirname(path)}: no such directory`);
  };
}

export async function requireParent({ files }: Exchange, path: string): Promise<void> {
  const parent = posix.dirname(path);
  if (parent !== '/' && (await files.find(parent))?.kind !== 'directory')
    throw new HttpError(409, `${parent}: no such directory`);
}
