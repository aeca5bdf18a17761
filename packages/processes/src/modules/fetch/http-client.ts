/**
 * The HTTP client behind `fetch`. Like the one of Node's own `fetch`, it does not use `node:http`, keeps connections for
 * later requests, and gives up connecting after ten seconds.
 */
import { lookup } from 'node:dns';
import type { Guest, GuestHandle } from '../../guest/guest.ts';
import type { Timeout } from '../../guest/guest-timers.ts';
import type { Life } from '../../guest/life.ts';
import type { TcpStack } from '../../tcp/tcp-stack.ts';
import type { ConnectionError, ConnectionEvents, TcpConnection } from '../../tcp/tcp-connection.ts';
import { HostNames } from '../host-names.ts';
import { networkError } from '../system-error.ts';
import { ResponseBody, type BodySource } from './response-body.ts';
import { MalformedResponse, ResponseReader, type ResponseHead, type ResponseParts } from './response-reader.ts';

const CONNECT_TIMEOUT_MILLIS = 10_000;
/** An idle connection is closed after this time. Servers of Node.js close it a second later. */
const KEEP_ALIVE_MILLIS = 4_000;
const DEFAULT_PORTS: Readonly<Record<string, number>> = { 'http:': 80, 'https:': 443 };

export interface HttpRequest {
  readonly url: URL;
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  /** One character per byte. */
  readonly body: string | undefined;
  readonly signal: AbortSignal | null | undefined;
  /** Must live until the end of the response, because Node.js passes an abort on to its signal by a weak reference. */
  readonly source?: Request;
}

export interface HttpResponse {
  readonly head: ResponseHead;
  readonly body: ResponseBody;
}

/** A request, until the end of its response. */
class Exchange implements ResponseParts, GuestHandle {
  readonly keepsRunning = true;
  readonly response: Promise<HttpResponse>;
  readonly reader: ResponseReader;
  head: ResponseHead | undefined = undefined;
  readonly #guest: Guest;
  readonly #connection: BodySource;
  readonly #request: HttpRequest;
  readonly #abort = (): void => this.#connection.cancel(this.#request.signal!.reason);
  #body: ResponseBody | undefined = undefined;
  #resolve!: (response: HttpResponse) => void;
  #reject!: (error: unknown) => void;

  constructor(guest: Guest, connection: BodySource, request: HttpRequest) {
    this.#guest = guest;
    this.#connection = connection;
    this.#request = request;
    this.reader = new ResponseReader(request.method, this);
    this.response = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
    guest.handles.add(this);
    request.signal?.addEventListener('abort', this.#abort, { once: true });
  }

  onHead(head: ResponseHead): void {
    this.head = head;
    this.#body = new ResponseBody(this.#connection);
    this.#resolve({ head, body: this.#body });
  }

  onBody(bytes: string): void {
    this.#body!.add(bytes);
  }

  complete(): void {
    this.#stop();
    this.#body!.complete();
  }

  fail(cause: Error): void {
    this.abort(new TypeError(this.#body === undefined ? 'fetch failed' : 'terminated', { cause }));
  }

  abort(reason: unknown): void {
    this.#stop();
    if (this.#body === undefined) this.#reject(reason);
    else this.#body.fail(reason);
  }

  #stop(): void {
    this.#guest.handles.delete(this);
    this.#request.signal?.removeEventListener('abort', this.#abort);
  }
}

/** A connection, which serves one request at a time. */
class HttpConnection implements ConnectionEvents, BodySource {
  readonly origin: string;
  readonly #client: HttpClient;
  #tcp: TcpConnection | undefined = undefined;
  #address = '';
  #connectTimer: Timeout | undefined = undefined;
  #idleTimer: Timeout | undefined = undefined;
  /** Undefined while the connection is idle or closed. */
  #exchange: Exchange | undefined = undefined;

  constructor(client: HttpClient, origin: string) {
    this.#client = client;
    this.origin = origin;
  }

  send(request: HttpRequest): Promise<HttpResponse> {
    this.#exchange = new Exchange(this.#client.guest, this, request);
    const { response } = this.#exchange;
    if (this.#tcp === undefined) this.#connect(request);
    else this.#tcp.write(textOf(request), () => {});
    return response;
  }

  #connect(request: HttpRequest): void {
    const { guest, hostNames, tcp } = this.#client;
    const { hostname, port, protocol } = request.url;
    lookup(hostname.replace(/^\[|\]$/g, ''), (error, address) => {
      // The program may have aborted the request.
      if (this.#exchange === undefined) return;
      if (error !== null) {
        this.#fail(error);
        return;
      }
      const portNumber = port === '' ? DEFAULT_PORTS[protocol]! : Number(port);
      this.#address = `${address}:${portNumber}`;
      const expire = (): void => this.#fail(connectTimeout(this.#address));
      this.#connectTimer = guest.timers.setTimer(expire, CONNECT_TIMEOUT_MILLIS, []);
      const peer = hostNames.nodeAt(address);
      // Nobody answers at an unknown address.
      if (peer === undefined) return guest.probe.countRequest(address)('unknown host');
      this.#tcp = tcp.connect(peer, portNumber, this);
      this.#tcp.setNoDelay(true);
      this.#tcp.startReading();
      this.#tcp.write(textOf(request), () => {});
    });
  }

  onOpen(): void {
    this.#connectTimer!.close();
  }

  onData(bytes: string): void {
    const exchange = this.#exchange;
    try {
      // A server may only answer requests.
      if (exchange === undefined) throw new MalformedResponse();
      if (!exchange.reader.read(bytes)) return;
    } catch (error) {
      this.#fail(error as Error);
      return;
    }
    this.#exchange = undefined;
    exchange.complete();
    if (exchange.head!.isPersistent) this.#keep();
    else this.close();
  }

  #keep(): void {
    this.#client.keep(this);
    const expire = (): void => {
      if (this.#exchange === undefined) this.close();
    };
    if (this.#idleTimer !== undefined) this.#idleTimer.refresh();
    else this.#idleTimer = this.#client.guest.timers.setTimer(expire, KEEP_ALIVE_MILLIS, []).unref();
  }

  onEnd(): void {
    if (this.#exchange?.reader.canEnd === true) {
      this.#exchange.complete();
      this.#exchange = undefined;
    }
    this.#fail(Object.assign(new Error('other side closed'), { name: 'SocketError', code: 'UND_ERR_SOCKET' }));
  }

  onError(code: ConnectionError): void {
    const isOpen = this.#tcp!.isOpen;
    this.#fail(isOpen ? networkError(code, 'read') : networkError(code, 'connect', this.#address));
  }

  #fail(error: Error): void {
    this.#exchange?.fail(error);
    this.#exchange = undefined;
    this.close();
  }

  cancel(reason?: unknown): void {
    this.#exchange?.abort(reason);
    this.#exchange = undefined;
    this.close();
  }

  close(): void {
    this.#connectTimer?.close();
    this.#idleTimer?.close();
    this.#client.forget(this);
    this.#tcp?.close();
  }

  startReading(): void {
    this.#tcp!.startReading();
  }

  stopReading(): void {
    this.#tcp!.stopReading();
  }
}

function connectTimeout(address: string): Error {
  const error = new Error(
    `Connect Timeout Error (attempted address: ${address}, timeout: ${CONNECT_TIMEOUT_MILLIS}ms)`,
  );
  return Object.assign(error, { name: 'ConnectTimeoutError', code: 'UND_ERR_CONNECT_TIMEOUT' });
}

const METHODS_WITH_BODY: ReadonlySet<string> = new Set(['POST', 'PUT', 'PATCH']);

function textOf({ url, method, headers, body }: HttpRequest): string {
  const all = { host: url.host, connection: 'keep-alive', accept: '*/*', 'user-agent': 'node', ...headers };
  let text = `${method} ${url.pathname}${url.search} HTTP/1.1\r\n`;
  for (const [name, value] of Object.entries(all)) text += `${name}: ${value}\r\n`;
  if (body !== undefined || METHODS_WITH_BODY.has(method)) text += `content-length: ${body?.length ?? 0}\r\n`;
  return `${text}\r\n${body ?? ''}`;
}

export class HttpClient {
  readonly guest: Guest;
  readonly tcp: TcpStack;
  readonly hostNames: HostNames;
  /** Connections that wait for a request, by origin. */
  readonly #idle = new Map<string, HttpConnection[]>();

  constructor({ guest, tcp }: Life) {
    this.guest = guest;
    this.tcp = tcp;
    this.hostNames = new HostNames(guest);
  }

  /** Rejects with the reason of the signal, or with a TypeError like `fetch`. */
  send(request: HttpRequest): Promise<HttpResponse> {
    const { origin } = request.url;
    const connection = this.#idle.get(origin)?.pop() ?? new HttpConnection(this, origin);
    return connection.send(request);
  }

  // Used by connections.

  keep(connection: HttpConnection): void {
    const idle = this.#idle.get(connection.origin);
    if (idle === undefined) this.#idle.set(connection.origin, [connection]);
    else idle.push(connection);
  }

  forget(connection: HttpConnection): void {
    const idle = this.#idle.get(connection.origin) ?? [];
    const at = idle.indexOf(connection);
    if (at >= 0) idle.splice(at, 1);
  }
}
