/**
 * The simulated TLS handshake. Each side sends one line of text with details such as its certificate and protocols.
 * Because it really goes over the connection, it works through proxies and fails if only one side uses TLS.
 */
import process from 'node:process';
import type { Duplex } from 'node:stream';
import { TLS_HELLO_START } from '@barksim/wire';
import { ConnectionHandle } from './handles/connection-handle.ts';

export interface Hello {
  readonly servername?: string | undefined;
  /** The protocols that the client offers, or the one that the server chose (ALPN, RFC 7301). */
  readonly protocols?: readonly string[] | undefined;
  /** The sender's certificate, in PEM format. */
  readonly certificate?: string | undefined;
  /** Why the server rejected the client, using OpenSSL's wording. */
  readonly alert?: string | undefined;
}

/** Returns an OpenSSL-style error for a reason such as `wrong version number`. */
export function sslError(reason: string): Error {
  const code = `ERR_SSL_${reason.toUpperCase().replaceAll(' ', '_')}`;
  return Object.assign(new Error(`SSL routines: ${reason}`), { library: 'SSL routines', reason, code });
}

export function sendHello(socket: Duplex, hello: Hello): void {
  socket.write(`${TLS_HELLO_START}${JSON.stringify(hello)}\n`, 'latin1');
}

/** Buffers the program's writes during the handshake. Call `stop` and then `replay` to send them. */
export function holdWrites(socket: Duplex): { stop(): void; replay(): void } {
  const held: (() => void)[] = [];
  const hold =
    (method: 'write' | 'end', result: unknown) =>
    (...args: unknown[]) => {
      held.push(() => Reflect.apply(socket[method], socket, args));
      return result;
    };
  Object.assign(socket, { write: hold('write', true), end: hold('end', socket) });
  return {
    stop: () => ['write', 'end'].forEach((method) => Reflect.deleteProperty(socket, method)),
    replay: () => held.forEach((call) => call()),
  };
}

function parseHello(line: string): Hello | Error {
  if (!line.startsWith(TLS_HELLO_START))
    return sslError(/^[A-Z]+ \//.test(line) ? 'http request' : 'wrong version number');
  try {
    return { ...JSON.parse(line.slice(TLS_HELLO_START.length)) };
  } catch {
    // A fault corrupted the line.
    return sslError('decryption failed or bad record mac');
  }
}

/**
 * Reads the peer's handshake line before the stream's listeners can see it. `onHello` receives undefined if the stream
 * ends first. It must call `release` to let the remaining bytes through.
 */
export function receiveHello(
  socket: Duplex,
  onHello: (hello: Hello | Error | undefined, release: () => void) => void,
): void {
  let text = '';
  let hasEnded = false;
  let isComplete = false;
  // An HTTP parser that read from the handle directly would receive the handshake line.
  const allowDirectReads = (isAllowed: boolean): void => {
    const handle: unknown = Reflect.get(socket, '_handle');
    if (handle instanceof ConnectionHandle) handle.isStreamBase = isAllowed;
  };
  const release = (): void => {
    Reflect.deleteProperty(socket, 'push');
    const rest = text.slice(text.indexOf('\n') + 1);
    // Push even if no bytes remain, to complete the pending read. A stream may block its writer until the next one.
    socket.push(Buffer.from(rest, 'latin1'));
    if (hasEnded) socket.push(null);
  };
  const take = (chunk: Uint8Array | string | null): boolean => {
    if (chunk === null) hasEnded = true;
    else text += Buffer.from(chunk).toString('latin1');
    const isOther = !TLS_HELLO_START.startsWith(text.slice(0, TLS_HELLO_START.length));
    const hasLine = isOther || text.includes('\n');
    if (isComplete || !(hasLine || hasEnded)) return true;
    isComplete = true;
    allowDirectReads(true);
    onHello(hasLine ? parseHello(text.split('\n', 1)[0]!) : undefined, release);
    return true;
  };
  const buffered = socket.read(socket.readableLength) as Buffer | null;
  socket.push = take;
  allowDirectReads(false);
  if (buffered !== null) process.nextTick(take, buffered);
}
