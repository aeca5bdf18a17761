/** Reads HTTP messages as text, for people. */
import { readUnsigned } from '../bytes.ts';
import { ProtocolViolation } from '../http2/frames.ts';
import { FieldDecoder } from '../http2/hpack.ts';

/** The method and the path of a request, or the status of a response. */
const START_LINE = /^(?:([A-Z]+ \S+) HTTP\/|HTTP\/\S+ (\d+[^\r]*))/;

/** Returns for example `POST /orders` or `200 OK`, or undefined if no HTTP message starts in the text. */
export function readStartLine(text: string): string | undefined {
  const [, request, status] = START_LINE.exec(text) ?? [];
  return request ?? status;
}

/** Returns the value of a header in the head of a message. */
export function readHeader(head: string, name: string): string | undefined {
  return new RegExp(`\\r\\n${name}: *([^\\r]*)`, 'i').exec(head)?.[1];
}

/** A HEADERS frame with a pseudo-header field as plain text. The groups are its length and its stream. */
// oxlint-disable-next-line no-control-regex -- Frames are binary.
const HEADERS_FRAME = /\0([^]{2})\x01[^]([^]{4})(?=\0[^]:(?:method|path|scheme|authority|status))/g;

/** The start of a request or a response. */
export interface MessageStart {
  /** Such as `POST /orders` or `200 OK`. */
  readonly start: string;
  /** 0 for HTTP/1. */
  readonly stream: number;
}

/** Returns the HTTP/2 messages that start in a piece of a connection. */
export function findHttp2Messages(text: string): MessageStart[] {
  return [...text.matchAll(HEADERS_FRAME)].flatMap(({ 0: header, 1: length, 2: stream, index }) => {
    const block = text.slice(index + header.length).slice(0, readUnsigned(length!, 0, 2));
    const { ':status': status, ':method': method, ':path': path, ':authority': authority } = readFields(block);
    const start = status ?? (method === undefined ? undefined : `${method} ${path ?? authority ?? ''}`);
    return start === undefined ? [] : [{ start, stream: readUnsigned(stream!, 0, 4) }];
  });
}

/** Returns the pseudo-header fields of a header block, whose end may be in another piece. */
function readFields(block: string): Record<string, string | undefined> {
  const fields: Record<string, string> = {};
  try {
    for (const { name, value } of new FieldDecoder().decode(block)) {
      if (!name.startsWith(':')) break;
      fields[name] = value;
    }
  } catch (error) {
    if (!(error instanceof ProtocolViolation)) throw error;
  }
  return fields;
}

/** Returns the messages of any version of HTTP that start in a piece of a connection. */
export function findMessages(text: string): MessageStart[] {
  const start = readStartLine(text);
  return start === undefined ? findHttp2Messages(text) : [{ start, stream: 0 }];
}

/** Returns the start line and the body, such as `POST /orders  {"item":7}`. Other text remains as it is. */
export function summarizeText(text: string): string {
  const start = readStartLine(text);
  if (start === undefined)
    return (
      findHttp2Messages(text)
        .map((each) => each.start)
        .join(', ') || text
    );
  const [head = '', body = ''] = text.split(/\r\n\r\n(.*)/s);
  const content = /\r\ntransfer-encoding: chunked/i.test(head) ? joinChunks(body) : body;
  return content === '' ? start : `${start}  ${content}`;
}

/** Removes the lengths of chunks (RFC 9112, section 7.1). The last chunk may be incomplete. */
function joinChunks(body: string): string {
  let content = '';
  for (let rest = body; ;) {
    const [line = '', length = ''] = /^([\da-f]+)\r\n/i.exec(rest) ?? [];
    if (length === '') return content;
    const end = line.length + Number.parseInt(length, 16);
    content += rest.slice(line.length, end);
    rest = rest.slice(end + '\r\n'.length);
  }
}
