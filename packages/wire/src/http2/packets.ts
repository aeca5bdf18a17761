/** Finds HTTP/2 messages in a single packet. It uses pattern matching, because a packet may start mid-frame. */
import { readUnsigned } from '../bytes.ts';
import { ProtocolViolation } from './frames.ts';
import { FieldDecoder } from './hpack.ts';

/** Matches a HEADERS frame that starts with an uncompressed pseudo-header, and captures the frame's length. */
// oxlint-disable-next-line no-control-regex -- Frames are binary.
const HEADERS_FRAME = /\0([^]{2})\x01[^]{5}(?=\0[^]:(?:method|path|scheme|authority|status))/g;

/** Returns a label, such as `POST /orders` or `200`, for each message that starts in a packet. */
export function findStarts(bytes: string): string[] {
  return [...bytes.matchAll(HEADERS_FRAME)].flatMap(({ 0: header, 1: length, index }) => {
    const fields = readFields(bytes.slice(index + header.length).slice(0, readUnsigned(length!, 0, 2)));
    const { ':status': status, ':method': method, ':path': path, ':authority': authority } = fields;
    return status ?? (method === undefined ? [] : `${method} ${path ?? authority ?? ''}`);
  });
}

/** Returns the pseudo-header fields in a header block, which may be truncated. */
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
