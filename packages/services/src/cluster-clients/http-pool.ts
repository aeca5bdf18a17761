/**
 * Sends the ready-made client's HTTP/1.1 requests straight over the test process's TCP. Faults, rules and stories see these
 * connections like any other. `fetch` is slow in a simulated process, and isn't under test here.
 */
import { Timeout, type ConnectionEvents, type Life, type SocketListener, type TcpConnection } from '@barksim/processes';
import { MILLISECOND, SECOND, type Micros } from '@barksim/sim-core';
import { MessageReader, readHeader } from '@barksim/wire';

export interface HttpRequest {
  readonly method: string;
  readonly member: string;
  readonly port: number;
  readonly path: string;
  readonly body?: { readonly type: string; readonly text: string };
}

/** `EOF` means that the server has closed the connection. */
export type HttpError = Parameters<SocketListener['onBreak']>[0];

export type HttpResult = { readonly status: number; readonly body: string } | { readonly error: HttpError };

/** As in `fetch`. A Node.js server closes an idle connection a second later. */
const IDLE_MICROS: Micros = 4 * SECOND;

export class HttpPool {
  readonly #life: Life;
  /** The connections without a request, by host and port. */
  readonly #idle = new Map<string, Set<HttpConnection>>();

  constructor(life: Life) {
    this.#life = life;
  }

  /** Never rejects, and follows no redirect. */
  async send(request: HttpRequest, timeoutMicros: Micros): Promise<HttpResult> {
    const host = `${request.member}:${request.port}`;
    const { guest } = this.#life;
    guest.note(() => `sends ${request.method} http://${host}${request.path}`, true);
    const call = guest.listener.onClientRequest?.(request.method, host, request.path);
    const idle = this.#idle.get(host) ?? new Set();
    this.#idle.set(host, idle);
    const [connection = new HttpConnection(this.#life, request, idle)] = idle;
    const result = await connection.send(encodeRequest(request, host), timeoutMicros);
    if ('error' in result && result.error !== 'ETIMEDOUT') call?.onError({ code: result.error });
    call?.onClose();
    return result;
  }
}

/** Has one request at a time, and is in `idle` between them. */
class HttpConnection implements ConnectionEvents {
  readonly #timers: Life['guest']['timers'];
  readonly #idle: Set<HttpConnection>;
  readonly #tcp: TcpConnection;
  readonly #listener: SocketListener | undefined;
  readonly #reader = new MessageReader('response', {
    onHead: (status, head) => {
      this.#response = { status, head, bytes: '' };
      return true;
    },
    onBody: (bytes) => (this.#response.bytes += bytes),
    onRest: (bytes) => (this.#response.bytes += bytes),
    onComplete: () => this.#complete(),
  });
  #request = '';
  #response = { status: 0, head: '', bytes: '' };
  #resolve: (result: HttpResult) => void = () => {};
  #timer: Timeout | undefined = undefined;
  #isClosed = false;

  constructor({ guest, tcp }: Life, { member, port }: HttpRequest, idle: Set<HttpConnection>) {
    this.#timers = guest.timers;
    this.#idle = idle;
    this.#tcp = tcp.connect(guest.options.hostNames.indexOf(member), port, this);
    this.#tcp.setNoDelay(true);
    this.#listener = guest.listener.onConnect?.(this.#tcp, '');
  }

  send(bytes: string, timeoutMicros: Micros): Promise<HttpResult> {
    this.#idle.delete(this);
    this.#request = bytes;
    this.#closeAfter(timeoutMicros);
    if (this.#tcp.isOpen) this.#write();
    return new Promise((resolve) => (this.#resolve = resolve));
  }

  onOpen(): void {
    this.#listener?.onOpen();
    this.#tcp.startReading();
    this.#write();
  }

  onData(bytes: string): void {
    this.#listener?.onData(bytes.length);
    this.#reader.read(bytes);
  }

  onEnd(): void {
    this.#listener?.onBreak('EOF');
    this.#reader.end();
    this.#close('EOF');
  }

  onError(error: HttpError): void {
    this.#listener?.onBreak(error);
    this.#close(error);
  }

  #write(): void {
    this.#listener?.onTransmit(this.#request);
    this.#tcp.write(this.#request, () => {});
  }

  #complete(): void {
    const { status, head, bytes } = this.#response;
    this.#resolve({ status, body: Buffer.from(bytes, 'latin1').toString() });
    const staysOpen = head.startsWith('HTTP/1.1') && readHeader(head, 'connection')?.toLowerCase() !== 'close';
    if (!staysOpen || this.#isClosed) return this.#close('EOF');
    this.#idle.add(this);
    this.#closeAfter(IDLE_MICROS);
  }

  #closeAfter(micros: Micros): void {
    this.#timer?.close();
    this.#timer = new Timeout(this.#timers, () => this.#close('ETIMEDOUT'), Math.ceil(micros / MILLISECOND), false);
    this.#timers.arm(this.#timer);
  }

  /** A request that is still in progress gets the error. */
  #close(error: HttpError): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#resolve({ error });
    this.#idle.delete(this);
    this.#timer?.close();
    this.#listener?.onClose();
    this.#tcp.interceptor?.onClose();
    this.#tcp.close();
  }
}

/** Returns one character for each byte. */
function encodeRequest({ method, path, body }: HttpRequest, host: string): string {
  const bytes = Buffer.from(body?.text ?? '').toString('latin1');
  const lines = [`${method} ${path} HTTP/1.1`, `host: ${host}`, 'accept: */*'];
  if (body !== undefined) lines.push(`content-type: ${body.type}`);
  if (method !== 'GET') lines.push(`content-length: ${bytes.length}`);
  return [...lines, '', bytes].join('\r\n');
}
