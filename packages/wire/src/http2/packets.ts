/** Finds the messages of HTTP/2 in a packet. The packet may start within a frame, so this searches for their form. */
import { readUnsigned } from '../bytes.ts';
import { ProtocolViolation } from './frames.ts';
import { FieldDecoder } from './hpack.ts';

/** A HEADERS frame with a pseudo-header field as plain text. The group is its length. */
// oxlint-disable-next-line no-control-regex -- Frames are binary.
const HEADERS_FRAME = /\0([^]{2})\x01[^]{5}(?=\0[^]:(?:method|path|scheme|authority|status))/g;

/** Names the messages that start in a packet, such as `POST /orders` or `200`. */
export function findStarts(bytes: string): string[] {
  return [...bytes.matchAll(HEADERS_FRAME)].flatMap(({ 0: header, 1: length, index }) => {
    const fields = readFields(bytes.slice(index + header.length).slice(0, readUnsigned(length!, 0, 2)));
    const { ':status': status, ':method': method, ':path': path, ':authority': authority } = fields;
    return status ?? (method === undefined ? [] : `${method} ${path ?? authority ?? ''}`);
  });
}

/** Returns the pseudo-header fields of a header block, whose end may be in another packet. */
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
