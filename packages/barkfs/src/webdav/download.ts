/** GET and HEAD, with ranges and conditions (RFC 9110 §13, §14). */
import { pipeline } from 'node:stream/promises';
import parseRange from 'range-parser';
import type { FileEntry } from '../files/file-system.ts';
import { HttpError } from '../http-error.ts';
import { OWN_DIRECTORY } from '../files/paths.ts';
import { changedSince, etagOf, isExpected, namesEntry } from './conditions.ts';
import { headerOf, reply, type Exchange } from './exchange.ts';
import { CONTENT_TYPE, lastModifiedOf } from './properties.ts';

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
function rangeOf(exchange: Exchange, entry: FileEntry): parseRange.Range | undefined {
  const header = headerOf(exchange, 'range');
  if (header === undefined || namesEntry(headerOf(exchange, 'if-range'), entry) === false) return undefined;
  if (entry.size === 0 && /=\s*-0*[1-9]/.test(header)) return undefined;
  // A suffix longer than the file means the whole file. Clamp it, because the parser would reject it.
  const clamped = header.replace(
    /([=,])\s*-(\d+)/g,
    (_, before, length) => `${before}-${Math.min(length, entry.size)}`,
  );
  const ranges = parseRange(entry.size, clamped, { combine: true });
  if (ranges === -1)
    throw new HttpError(416, `${entry.path} is only ${entry.size} bytes long`, {
      'content-range': `bytes */${entry.size}`,
    });
  return ranges !== -2 && ranges.type === 'bytes' && ranges.length === 1 ? ranges[0] : undefined;
}
