/**
 * `node:http`: Node's own client, server and parser, over simulated sockets. Assumes that:
 *
 * - `_storeHeader` serializes all headers into `_header`;
 * - a request without an agent uses the `_defaultAgent` option;
 * - a listening server stores its parsers and its real interval timer under the symbols passed to `findInternal`;
 * - it only lists those parsers through `all`, `idle` and `active`;
 * - the socket listener that responds to errors is named `socketOnError`.
 */
import http from 'node:http';
import type net from 'node:net';
import type { Micros } from '@barksim/sim-core';
import { readHeader } from '@barksim/wire';
import { imitate } from '../confinement/imitate.ts';
import { realModule } from '../confinement/modules.ts';
import { notSimulated } from '../errors/not-simulated.ts';
import { findCurrentGuest } from '../guest/current-guest.ts';
import type { ClientRequestListener, ResponseListener } from '../guest/guest-listener.ts';
import type { Guest } from '../guest/guest.ts';
import { assumeMembers, findSymbol } from '../node-internals/private-parts.ts';
import { callableClass } from './callable-class.ts';
import type { SimulatedNet } from './net.ts';

const KEEP_ALIVE_MILLIS = 5_000;

assumeMembers('http.OutgoingMessage', new http.OutgoingMessage(), '_header', '_storeHeader');
assumeMembers('HTTPParser', realModule('_http_common').HTTPParser, 'kOnMessageBegin');

interface Parser {
  readonly constructor: { readonly kOnMessageBegin: number };
  readonly socket: net.Socket | null;
  readonly incoming: http.IncomingMessage | null;
}
/** The parsers for a server's connections. Node's `expired` method is left out, because it uses wall-clock time. */
type ConnectionsList = Record<'all' | 'idle' | 'active', () => Parser[]>;
interface ServerInternals {
  readonly connectionsCheckingInterval: number;
  [internal: symbol]: unknown;
}

/** The order in which connections were accepted across all servers, keyed by parser. */
const positions = new WeakMap<object, number>();
let acceptedCount = 0;

/** When each parser started waiting for a request, or for the rest of one. */
const waitingSince = new WeakMap<object, Micros>();

/** Records when a request starts. All parsers share this function, because Node.js reuses them across connections. */
function noteMessageBegin(this: Parser): void {
  const guest = findCurrentGuest();
  if (guest !== null) waitingSince.set(this, guest.clock.uptimeMicros);
}

const DATE = '\r\nDate: ';

/** Whether there is a `Date` header. `headers` is an object, a list of pairs, or a flat list of names and values. */
function hasDate(headers: unknown): boolean {
  const names = Array.isArray(headers) ? headers.flat() : Object.keys(headers ?? {});
  return names.some((name) => String(name).toLowerCase() === 'date');
}

const isChunk = (chunk: unknown): chunk is string | Uint8Array =>
  typeof chunk === 'string' || chunk instanceof Uint8Array;

/**
 * Each response's listener. A private field would throw if a program called a response method with a `this` that our
 * class didn't construct.
 */
const responseListeners = new WeakMap<object, ResponseListener>();
const requestListeners = new WeakMap<object, ClientRequestListener>();

class ServerResponse extends http.ServerResponse {
  constructor(...args: ConstructorParameters<typeof http.ServerResponse>) {
    super(...args);
    const [message] = args;
    const listener = findCurrentGuest()?.listener.onRequest?.({
      name: `${message.method} ${message.url}`,
      message,
      awaitsBody: () => message.complete === false && message.readableLength < message.readableHighWaterMark,
      closeAfterResponse: (isSilent) => {
        // Node.js ends the socket after its last response, and sets `shouldKeepAlive` right after this constructor.
        if (isSilent) Object.assign(this, { _last: true });
        else Object.defineProperty(this, 'shouldKeepAlive', { get: () => false, set() {} });
      },
    });
    if (listener !== undefined) responseListeners.set(this, listener);
  }

  override write(...args: [any, any?, any?]): boolean {
    if (isChunk(args[0])) responseListeners.get(this)?.onWrite(args[0], false);
    return super.write(...args);
  }

  override end(...args: [any?, any?, any?]): this {
    const listener = responseListeners.get(this);
    super.end(...args);
    if (isChunk(args[0])) listener?.onWrite(args[0], true);
    listener?.onEnd();
    return this;
  }

  override emit(event: string | symbol, ...args: any[]): boolean {
    if (event === 'close') responseListeners.get(this)?.onClose('connection');
    return super.emit(event, ...args);
  }

  /** Node.js fills in the `Date` header with real time. Overwrite it with virtual time, keeping the header order. */
  _storeHeader(firstLine: string, headers: unknown): void {
    const internals = http.ServerResponse.prototype as unknown as { _storeHeader(first: string, all: unknown): void };
    internals._storeHeader.call(this, firstLine, headers);
    const message = this as unknown as { _header: string };
    responseListeners.get(this)?.onHead(this.statusCode, readHeader(message._header, 'content-length'));
    const start = this.sendDate && !hasDate(headers) ? message._header.indexOf(DATE) + DATE.length : 0;
    if (start < DATE.length) return;
    const date = new Date().toUTCString();
    message._header = message._header.slice(0, start) + date + message._header.slice(start + date.length);
  }
}

/** The `ServerResponse` class, shared by all processes. */
export const SimulatedResponse = callableClass(ServerResponse);
// Do this at load time. During a run, it would look as if a process had modified a shared class.
imitate(ServerResponse, http.ServerResponse);

/** Closes connections whose requests do not arrive within `headersTimeout` and `requestTimeout`, in virtual time. */
function checkTimeouts(server: http.Server, guest: Guest): void {
  const connections = findInternal(server, 'http.server.connections') as ConnectionsList;
  const now = guest.clock.uptimeMicros;
  for (const parser of connections.active()) {
    const { socket, incoming } = parser;
    const waitedMillis = (now - (waitingSince.get(parser) ?? now)) / 1_000;
    const hasHeaders = incoming !== null && !incoming.complete;
    const limits = [server.requestTimeout, hasHeaders ? 0 : server.headersTimeout];
    if (socket === null || !limits.some((limit) => limit > 0 && waitedMillis > limit)) continue;
    const error = Object.assign(new Error('Request timeout'), { code: 'ERR_HTTP_REQUEST_TIMEOUT' });
    // Node's listener responds with a 408, or emits `clientError`.
    const handleError = socket.listeners('error').find(({ name }) => name === 'socketOnError');
    handleError?.call(socket, error);
  }
}

/** Sorts connections oldest first. Node.js would close idle ones by memory address, which isn't deterministic. */
function sortConnections(connections: ConnectionsList): void {
  const unsorted: ConnectionsList = Object.getPrototypeOf(connections);
  const byPosition = (left: Parser, right: Parser): number => positions.get(left)! - positions.get(right)!;
  for (const list of ['all', 'idle', 'active'] as const)
    Object.defineProperty(connections, list, {
      configurable: true,
      value: () => unsorted[list].call(connections).sort(byPosition),
    });
}

/** Makes a server's timeout checks and connection order deterministic. Call this when the server starts listening. */
export function replaceConnectionTracking(server: http.Server, guest: Guest): void {
  sortConnections(findInternal(server, 'http.server.connections') as ConnectionsList);
  (findInternal(server, 'http.server.connectionsCheckingInterval') as NodeJS.Timeout).close();
  const { connectionsCheckingInterval } = server as unknown as ServerInternals;
  const check = (): void => checkTimeouts(server, guest);
  const interval = guest.timers.setTimer(check, connectionsCheckingInterval, [], true).unref();
  server.once('close', () => interval.close());
}

/** Records the order in which a connection was accepted, and tracks when each of its requests starts. */
export function watchParser({ parser }: { parser?: Parser & Record<number, unknown> }): void {
  if (parser === undefined) return;
  acceptedCount += 1;
  positions.set(parser, acceptedCount);
  parser[parser.constructor.kOnMessageBegin] = noteMessageBegin;
  noteMessageBegin.call(parser);
}

function findInternal(server: http.Server, description: string): unknown {
  return (server as unknown as ServerInternals)[findSymbol(server, description)];
}

/** Sends a request without a body, as `get` does. */
export function endRequest(request: http.ClientRequest): http.ClientRequest {
  request.end();
  return request;
}

export function createHttp(guest: Guest, { module: simulatedNet, simulateServer }: SimulatedNet): typeof http {
  /** Adds our `ServerResponse` class to a server's constructor arguments. */
  const withResponseClass = ([options, listener]: readonly any[]): [any, any] => {
    if (typeof options === 'function') return [{ ServerResponse }, options];
    const isValid = options === undefined || (typeof options === 'object' && !Array.isArray(options));
    return [isValid ? { ServerResponse, ...options } : options, listener];
  };

  function simulateTimeouts(server: http.Server): void {
    server.on('listening', () => replaceConnectionTracking(server, guest));
    server.on('connection', watchParser);
  }

  class Server extends simulateServer(http.Server as new (...args: any[]) => http.Server) {
    constructor(...args: any[]) {
      super(...withResponseClass(args));
      simulateTimeouts(this);
    }
  }

  /** Supports ES5-style subclasses, which call the constructor on their own instance. */
  function initializeServer(this: http.Server, ...args: any[]): void {
    Reflect.apply(http.Server, this, withResponseClass(args));
    simulateTimeouts(this);
  }

  class Agent extends http.Agent {
    constructor(options?: http.AgentOptions) {
      super(options);
      // Node's proxy support is in `createConnection`, which this class replaces.
      const variables = Object.entries((options as { proxyEnv?: object } | undefined)?.proxyEnv ?? {});
      if (variables.some(([name, value]) => /^https?_proxy$/i.test(name) && value))
        notSimulated('the proxyEnv agent option', 'do not configure a proxy in the simulation')();
    }

    override createConnection(...args: any[]): net.Socket {
      return (simulatedNet.createConnection as (...args: any[]) => net.Socket)(...args);
    }
  }

  class ClientRequest extends (http.ClientRequest as new (...args: any[]) => http.ClientRequest) {
    constructor(input: any, options?: any, callback?: any) {
      const { globalAgent: _defaultAgent } = module;
      if (typeof input !== 'string' && !(input instanceof URL)) super({ _defaultAgent, ...input }, options);
      else if (typeof options === 'function') super(input, { _defaultAgent }, options);
      else super(input, { _defaultAgent, ...options }, callback);
      guest.print(`sends ${this.method} http://${String(this.getHeader('host'))}${this.path}`, true);
      const listener = guest.listener.onClientRequest?.(this.method, String(this.getHeader('host')), this.path);
      if (listener !== undefined) requestListeners.set(this, listener);
    }

    override emit(event: string | symbol, ...args: any[]): boolean {
      if (event === 'error') requestListeners.get(this)?.onError(args[0]);
      else if (event === 'close') requestListeners.get(this)?.onClose();
      return super.emit(event, ...args);
    }
  }

  const request = (...args: [any, any?, any?]): http.ClientRequest => new ClientRequest(...args);
  const module = {
    ...http,
    Agent: callableClass(Agent),
    /** Programs can replace this agent. */
    globalAgent: new Agent({ keepAlive: true, scheduling: 'lifo', timeout: KEEP_ALIVE_MILLIS }) as http.Agent,
    Server: callableClass(Server, initializeServer),
    ServerResponse: SimulatedResponse,
    ClientRequest: callableClass(ClientRequest),
    createServer: (...args: any[]) => new Server(...args),
    request,
    get: (...args: [any, any?, any?]) => endRequest(request(...args)),
  };
  return module as unknown as typeof http;
}
