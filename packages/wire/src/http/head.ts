/** Reads the head of an HTTP/1 message. */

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

/** Whether these bytes start a response that switches the connection to another protocol. */
export function isUpgradeResponse(bytes: string): boolean {
  return bytes.startsWith('HTTP/1.1 101');
}
