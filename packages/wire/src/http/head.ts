/** Parses the head (start line and headers) of an HTTP/1 message. */

/** Captures a request's method and path, or a response's status. */
const START_LINE = /^(?:([A-Z]+ \S+) HTTP\/|HTTP\/\S+ (\d+[^\r]*))/;

/** Returns the start line without its version, such as `POST /orders` or `200 OK`, or undefined if it isn't HTTP. */
export function readStartLine(text: string): string | undefined {
  const [, request, status] = START_LINE.exec(text) ?? [];
  return request ?? status;
}

/** Returns a header's value. The name is case-insensitive. */
export function readHeader(head: string, name: string): string | undefined {
  return new RegExp(`\\r\\n${name}: *([^\\r]*)`, 'i').exec(head)?.[1];
}

/** Whether these bytes start a response that switches the connection to another protocol. */
export function isUpgradeResponse(bytes: string): boolean {
  return bytes.startsWith('HTTP/1.1 101');
}
