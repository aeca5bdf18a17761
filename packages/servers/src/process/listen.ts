/** Accepts connections and injects the failures that all servers support. */
import net from 'node:net';
import type { TcpTimeouts } from '@barksim/processes';
import { offerTls } from './postgres-tls.ts';

const REFUSAL_MILLIS = 1_000;
const MAX_DELAY_MILLIS = 2_000;

/** The probability of each failure, from 0 (never) to 1 (always). The run's seed decides when they occur. */
export interface ServerFailures {
  /** The fraction of connections that the server resets immediately. It then refuses connections for one second. */
  readonly refuse?: number;
  /** The fraction of replies that stall. The connection stays open, but the server sends nothing more on it. */
  readonly stall?: number;
  /** The fraction of replies that are delayed by up to two seconds. */
  readonly delay?: number;
  /** The fraction of replies that are cut short. The server then closes the connection. */
  readonly truncate?: number;
}

export interface PortOptions {
  readonly port: number;
  /** The probabilities of server-side failures, such as stalled or truncated replies. Default: no failures. */
  readonly failures?: ServerFailures;
}

export interface ListenOptions extends PortOptions {
  /** The idle time after which TCP probes a client. Default: never. */
  readonly keepAliveMillis?: number;
  /** Whether the server can still reply after its peer half-closes the connection. Default: false. */
  readonly allowHalfOpen?: boolean;
  /** Whether clients can upgrade to TLS with PostgreSQL's SSLRequest message. */
  readonly offersTls?: boolean | undefined;
}

export interface Session {
  onInput(bytes: Buffer): void;
  /** `onEnd` and `onReset` are only called if `allowHalfOpen` is set. */
  onEnd?(): void;
  onReset?(code: string): void;
  onClose?(): void;
}

/** The sending side of a connection. */
export class Connection {
  readonly #socket: net.Socket;
  readonly #tcp: net.Socket;
  readonly #failures: ServerFailures;
  #isStalled = false;
  #isClosing = false;
  #isResetting = false;
  /** A delayed reply, followed by the replies queued behind it. */
  readonly #waiting: Buffer[] = [];

  /** If `socket` uses TLS, `tcp` is the socket below it. */
  constructor(socket: net.Socket, failures: ServerFailures, tcp = socket) {
    this.#socket = socket;
    this.#tcp = tcp;
    this.#failures = failures;
  }

  /** The peer's IPv4 address and port. */
  get peer(): { readonly address: string; readonly port: number } {
    const { remoteAddress = '0.0.0.0', remotePort = 0 } = this.#socket;
    return { address: remoteAddress.replace('::ffff:', ''), port: remotePort };
  }

  send(bytes: Buffer): void {
    if (this.#isStalled || !this.#socket.writable) return;
    if (this.#waiting.length > 0) {
      this.#waiting.push(bytes);
      return;
    }
    if (occurs(this.#failures.stall)) {
      this.#isStalled = true;
    } else if (occurs(this.#failures.truncate)) {
      this.#socket.end(bytes.subarray(0, bytes.length / 2));
    } else if (occurs(this.#failures.delay)) {
      this.#waiting.push(bytes);
      setTimeout(() => this.#sendWaiting(), Math.random() * MAX_DELAY_MILLIS);
    } else {
      this.#socket.write(bytes);
    }
  }

  /** Calls back once the peer has acknowledged what was sent so far, or never will. A closed socket doesn't. */
  whenAcknowledged(callBack: () => void): void {
    Reflect.get(this.#tcp, '_handle')?.[Symbol.for('barksim.whenAcknowledged')](callBack);
  }

  setTimeouts(timeouts: TcpTimeouts): void {
    Reflect.get(this.#tcp, '_handle')?.[Symbol.for('barksim.setTimeouts')](timeouts);
  }

  #sendWaiting(): void {
    this.#socket.write(Buffer.concat(this.#waiting.splice(0)));
    if (this.#isClosing) this.close();
  }

  /** Closes the connection once all replies have been sent, including delayed ones. */
  close(): void {
    this.#isClosing = true;
    if (this.#socket.connecting) this.#socket.destroy();
    else if (this.#waiting.length === 0) this.#socket.end();
  }

  /** Closes the connection with a reset. Without `allowHalfOpen`, it's a normal close. */
  abort(): void {
    if (this.#socket.allowHalfOpen && !this.#socket.connecting) this.#socket.resetAndDestroy();
    else this.close();
  }

  /** Resets the connection once we have half-closed it, to tell the peer that nobody is reading. */
  resetAfterClose(): void {
    const socket = this.#socket;
    if (!socket.allowHalfOpen || this.#isResetting) return;
    this.#isResetting = true;
    if (socket.writableFinished) socket.resetAndDestroy();
    else socket.once('finish', () => socket.resetAndDestroy());
  }
}

function occurs(share = 0): boolean {
  return share > 0 && Math.random() < share;
}

export function listen(
  { port, failures = {}, keepAliveMillis, allowHalfOpen = false, offersTls = false }: ListenOptions,
  createSession: (connection: Connection) => Session,
): net.Server {
  const server = net.createServer({ allowHalfOpen }, (socket) => {
    if (!server.listening || occurs(failures.refuse)) {
      socket.resetAndDestroy();
      if (!server.listening) return;
      // This only stops new connections. Existing ones stay open.
      server.close();
      setTimeout(() => server.listen(port), REFUSAL_MILLIS);
      return;
    }
    socket.setNoDelay(true);
    if (keepAliveMillis !== undefined) socket.setKeepAlive(true, keepAliveMillis);
    const serve = (plain: net.Socket): void =>
      feedSession(plain, createSession(new Connection(plain, failures, socket)));
    if (offersTls) offerTls(socket, serve);
    else serve(socket);
  });
  return server.listen(port);
}

export function feedSession(socket: net.Socket, session: Session): void {
  socket.on('data', (bytes: Buffer) => session.onInput(bytes));
  // Errors need no handling, because a 'close' event always follows.
  socket.on('error', () => {});
  socket.on('close', () => session.onClose?.());
  if (!socket.allowHalfOpen) return;
  socket.on('error', ({ code = 'ECONNRESET' }: NodeJS.ErrnoException) => session.onReset?.(code));
  socket.on('end', () => {
    session.onEnd?.();
    // Node.js has stopped reading, so it would only notice a reset at the next write.
    const fail = (code: string): unknown => socket.destroy(Object.assign(new Error(code), { code }));
    Reflect.get(socket, '_handle')?.[Symbol.for('barksim.whenBroken')](fail);
  });
}
