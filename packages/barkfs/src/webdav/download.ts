/** GET and HEAD, with ranges and conditions (RFC 9110 §13, §14). */
import { pipeline } from 'node:stream/promises';
import { combineRanges, parse, type Range } from 'range-parser';
import type { FileEntry } from '../files/file-system.ts';
import { HttpError } from '../http-error.ts';
import { OWN_DIRECTORY } from '../files/paths.ts';
import { changedSince, etagOf, isExpected, namesEntry } from './conditions.ts';
import { headerOf, reply, type Exchange } from './exchange.ts';
import { CONTENT_TYPE, lastModifiedOf } from './properties.ts';

/** range-parser's code for a well-formed range that lies outside the file. */
const UNSATISFIABLE = 2;
const FILE_HEADERS = { 'content-type': CONTENT_TYPE, 'accept-ranges': 'bytes' };
const SELECTING_HEADERS = ['range', 'if-match', 'if-none-match', 'if-modified-since', 'if-unmodified-since'];

export async function download(exchange: Exchange): Promise<void> {
  const { request, response, files, path } = exchange;
  const isPlain = request.method === 'GET' && !SELECTING_HEADERS.some((name) => name in request.headers);
  const start = isPlain ? await files.readStart(path) : undefined;
  // Skipping `stat` halves the cost of serving a small file, but leaves the response without Last-Modified.
  if (start?.isWhole === true)
    return void response
      .writeHead(200, { ...FILE_HEADERS, 'content-length': start.data.length, etag: etagOf(start) })
      .end(start.data);
  const entry = await files.stat(path);
  if (entry.kind === 'directory')
    return void response.end(`This is a directory: use a WebDAV client. The status page is at ${OWN_DIRECTORY}/.\n`);
  if (!isExpected(exchange, entry)) throw new HttpError(412, `${path} has changed`);
  response.setHeader('etag', etagOf(entry)!);
  const isCached =
    namesEntry(request.headers['if-none-match'], entry) ??
    changedSince(request.headers['if-modified-since'], entry) === false;
  if (isCached) return reply(exchange, 304);
  const range = rangeOf(exchange, entry);
  const from = range?.start ?? 0;
  const to = range === undefined ? entry.size : range.end + 1;
  const known = start?.fileId === entry.fileId ? start.data : undefined;
  const pieces = files.read(entry, known?.length ?? from, request.method === 'HEAD' ? from : to);
  try {
    // Read the first piece before sending the headers, so that an error can still set the status code.
    const first = known ?? (await pieces.next()).value;
    response.writeHead(range === undefined ? 200 : 206, {
      ...FILE_HEADERS,
      'content-length': to - from,
      'last-modified': lastModifiedOf(entry),
      ...(range && { 'content-range': `bytes ${from}-${to - 1}/${entry.size}` }),
    });
    if (first === undefined || first.length === to - from) return void response.end(first);
    response.write(first);
    await pipeline(pieces, response);
  } finally {
    await pieces.return(undefined);
  }
}

/** Returns the requested byte range, or undefined if the whole file should be sent. */
function rangeOf(exchange: Exchange, entry: FileEntry): Range | undefined {
  const header = headerOf(exchange, 'range');
  if (header === undefined || namesEntry(headerOf(exchange, 'if-range'), entry) === false) return undefined;
  const { code, type, ranges } = parse(entry.size, header);
  if (type !== 'bytes') return undefined;
  if (ranges.length === 0 && code === UNSATISFIABLE)
    throw new HttpError(416, `${entry.path} is only ${entry.size} bytes long`, {
      'content-range': `bytes */${entry.size}`,
    });
  const combined = combineRanges(ranges);
  return combined.length === 1 ? combined[0] : undefined;
}
