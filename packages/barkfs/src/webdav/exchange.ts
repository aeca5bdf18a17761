/** An authenticated request and its response. */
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
  // Keep the connection open if we stop reading early, so that we can still respond.
  for await (const part of request.iterator({ destroyOnReturn: false })) {
    check((bytes += part.length));
    yield part;
  }
}

/** Parses the request body as XML. Returns undefined if there is no body. */
export async function xmlOf(exchange: Exchange): Promise<Element | undefined> {
  const parts = await Array.fromAsync(bodyOf(exchange, MAX_XML_BYTES));
  return parts.length === 0 ? undefined : parseXml(Buffer.concat(parts).toString());
}

export function reply({ response }: Exchange, status: number): void {
  response.statusCode = status;
  response.end();
}

/** Sends an XML response, streaming it if it is long. `content` must use the `D` prefix for WebDAV elements. */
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

/** Yields an XML document in pieces. All but the last are at least `XML_PIECE_LENGTH` long. */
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

/** Returns a `catch` handler that turns a missing parent directory into 409 Conflict. */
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
