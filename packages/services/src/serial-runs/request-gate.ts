/**
 * Intercepts the HTTP/1 requests that the test process sends with any client library, and can hold them back. This lets
 * barksim capture a request with the current run's tokens and ids and send it later, for example to race it against
 * another request.
 */
import type https from 'node:https';
import type { IncomingMessage } from 'node:http';
import { text as readText } from 'node:stream/consumers';
import type { Guest, TcpConnection } from '@barksim/processes';
import type { Micros, NodeId } from '@barksim/sim-core';
import { MessageReader, readHeader, TLS_HELLO_START, type Call, type HttpState, type Reading } from '@barksim/wire';
import { collectHeaders, type HttpReply, type HttpRequest } from '../recorded-requests/exchange.ts';
import { DROPPED_HEADER } from '../recorded-requests/read-har.ts';
import { watchedOf } from '../watch/watched-process.ts';
import type { Example } from './script.ts';

/** Marks a captured request that is being resent, so that it isn't intercepted again. */
const OWN_HEADER = 'x-barksim-trial';

type Position = Pick<Example, 'method' | 'index'>;

export interface WrittenRequest extends Position {
  readonly origin: string;
  readonly request: HttpRequest;
  readonly http: HttpState;
  readonly atMicros: Micros;
}

export class RequestGate {
  /** The HTTP requests that the workload has finished writing to its sockets, oldest first. */
  readonly written: WrittenRequest[] = [];
  /** Called when the workload starts writing an HTTP request to a socket. */
  onBegin: ((http: HttpState) => void) | undefined;
  readonly #guest: Guest;
  readonly #readers = new WeakMap<TcpConnection, MessageReader>();
  readonly #withTls = new WeakSet<TcpConnection>();
  /** The HTTP methods of the current step's requests so far. */
  #methods: string[] = [];
  #wanted: (Position & { readonly resolve: (caught: WrittenRequest) => void }) | undefined;
  #isClosed = false;

  /** Starts intercepting the test process's requests, except for those sent to `stubs`. */
  constructor(guest: Guest, stubs: readonly NodeId[]) {
    this.#guest = guest;
    watchedOf(guest).onWrite = (connection, bytes, readings) =>
      stubs.includes(connection.endpoints.peer) ? undefined : this.#onWrite(connection, bytes, readings);
  }

  /** Lets requests through again and resets the request count. Call this before each step. */
  open(): void {
    this.#methods = [];
    this.#wanted = undefined;
    this.#isClosed = false;
  }

  /** Holds back all further requests from steps, such as retries. */
  close(): void {
    this.#isClosed = true;
  }

  /**
   * Captures one request from the next workload step. For example, `{ method: 'POST', index: 1 }` captures its second
   * POST. That request and all later ones are held back.
   */
  catch({ method, index }: Position): Promise<WrittenRequest> {
    this.open();
    return new Promise((resolve) => (this.#wanted = { method, index, resolve }));
  }

  /**
   * Sends a captured request to replica number `instance` of the service. Racing requests should go to different
   * replicas, because an in-process lock could otherwise hide the race.
   */
  async send({ origin, request, http }: WrittenRequest, instance = 0): Promise<Omit<HttpReply, 'headers'>> {
    const { method, target, headers, body, encoding } = request;
    const { protocol, hostname } = new URL(origin);
    const { groups = {}, hostNames } = this.#guest.options;
    const members = groups[hostname] ?? [];
    const client = (this.#guest.process as unknown as NodeJS.Process).getBuiltinModule(
      protocol.slice(0, -1),
    ) as typeof https;
    const bytes = Buffer.from(body, encoding);
    const sent = client.request(origin, {
      ...(members.length > 1 && { hostname: hostNames[members[instance % members.length]!] }),
      method,
      path: target,
      headers: {
        ...headers,
        host: http.host,
        [OWN_HEADER]: '1',
        ...(body !== '' && { 'content-length': bytes.length }),
      },
      agent: false,
      // The step's client has already accepted the certificate.
      rejectUnauthorized: false,
    });
    const response = await new Promise<IncomingMessage>((resolve, reject) =>
      sent.on('response', resolve).on('error', reject).end(bytes),
    );
    return { status: response.statusCode!, body: await readText(response) };
  }

  #onWrite(connection: TcpConnection, bytes: string, readings: readonly Reading[]): Call | undefined {
    if (bytes.startsWith(TLS_HELLO_START)) this.#withTls.add(connection);
    const [call] = readings
      .flatMap(({ protocol, events }) => (protocol?.isMultiplexed === true ? [] : events))
      .flatMap((event) => (event.type === 'call' ? event.call : []));
    const isOfStep = call?.http !== undefined && readHeader(bytes, OWN_HEADER) === undefined;
    if (isOfStep) this.#begin(connection, bytes.split(' ', 1)[0]!, call.http);
    this.#readers.get(connection)?.read(bytes);
    return isOfStep && this.#isClosed ? call : undefined;
  }

  #begin(connection: TcpConnection, method: string, http: HttpState): void {
    const index = this.#methods.filter((each) => each === method).length;
    this.#methods.push(method);
    this.onBegin?.(http);
    const wanted = this.#wanted?.method === method && this.#wanted.index === index ? this.#wanted : undefined;
    if (wanted !== undefined) this.close();
    if (this.#isClosed) connection.holdSending(true);
    const atMicros = this.#guest.clock.eventMicros;
    const reader = readRequest((request) => {
      this.#readers.delete(connection);
      const origin = `${this.#withTls.has(connection) ? 'https' : 'http'}://${http.host}`;
      const written = { method, index, origin, request, http, atMicros };
      this.written.push(written);
      wanted?.resolve(written);
    });
    this.#readers.set(connection, reader);
  }
}

function readRequest(onComplete: (request: HttpRequest) => void): MessageReader {
  let head = '';
  let body = '';
  return new MessageReader('request', {
    onHead(_status, text) {
      head = text;
      return true;
    },
    onBody: (bytes) => void (body += bytes),
    onComplete() {
      const [first = '', ...lines] = head.split('\r\n');
      const [method = '', target = ''] = first.split(' ');
      const fields = lines.map((line) => line.split(/:\s*(.*)/, 2) as [string, string]);
      const headers = collectHeaders(fields.filter(([name]) => !DROPPED_HEADER.test(name.toLowerCase())));
      onComplete({ method, target, headers, body, encoding: 'latin1' });
    },
  });
}
