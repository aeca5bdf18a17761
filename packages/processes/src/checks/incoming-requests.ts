/** Follows the HTTP/1 and HTTP/2 requests that a process has accepted, and its responses. */
import { SECOND, type Micros } from '@barksim/sim-core';
import { BodyOutline } from '../calls/body-outline.ts';
import { httpKind } from '../calls/call-kinds.ts';
import type { Guest } from '../guest/guest.ts';
import { currentStack, locateCaller } from '../loader/source-positions.ts';
import type { Resource } from './resources.ts';

/** The headers of messages that are not meant to end. */
const STREAM_TYPE = /^(?:text\/event-stream|application\/(?:grpc|x-ndjson|stream\+json)|multipart\/x-mixed-replace)/i;
/** The words with which a URL or the header `Prefer` asks a server to wait for news. */
const POLLING_WORD = /(?<![a-z])(?:(?:long)?poll(?:ing)?|wait|watch|subscribe)(?![a-z])/i;
/** A timer of this length is taken for a timeout, not for work. */
const SHORTEST_TIMEOUT: Micros = 5 * SECOND;

type ReadHeader = (name: string) => string | undefined;

/** Whether a server says that it is broken. Other statuses from 500 on, such as 501 and 507, refuse a request. */
export function isServerError(status: number): boolean {
  return status === 500 || (status >= 502 && status <= 504);
}

/** The responses to a route since the last one that was no server error. */
interface ErrorsInARow {
  readonly sinceMicros: Micros;
  readonly lastMicros: Micros;
  readonly count: number;
  /** Of the last one. */
  readonly status: number;
}

export class IncomingRequest {
  /** Such as `GET /orders/7`. */
  readonly name: string;
  /** The same for all requests that differ only in ids and queries. */
  readonly route: string;
  readonly receivedMicros: Micros;
  readonly connection: Resource | undefined;
  /** Whether the client has asked for a stream, or for a long poll. */
  readonly asksToWait: boolean;
  readonly isGrpc: boolean;
  /** Whether the process has started a call, a short timer or a system call when the request arrived. */
  hasStartedWork = false;
  /** Undefined until the response begins. */
  status: number | undefined = undefined;
  /** From the header `Content-Length`. */
  length: number | undefined = undefined;
  hasStreamType = false;
  readonly body = new BodyOutline();
  /** When the process last added to the response. */
  writtenMicros: Micros;
  /** Set if the connection or the stream has closed before the end of the response. */
  broken: { readonly atMicros: Micros; readonly isByClient: boolean } | undefined = undefined;
  /** Number of writes after that. */
  lostWrites = 0;
  /** Whether a write waits for the window of its HTTP/2 stream. */
  isBlocked = (): boolean => false;
  /** Whether the process has room for more of the body of the request, and the client has not sent it yet. */
  awaitsBody = (): boolean => false;
  /** The line that has written a part of the response. */
  place: string | undefined = undefined;

  constructor(name: string, header: ReadHeader, connection: Resource | undefined, nowMicros: Micros) {
    this.name = name;
    this.route = httpKind('', name);
    this.receivedMicros = this.writtenMicros = nowMicros;
    this.connection = connection;
    this.isGrpc = header('content-type')?.startsWith('application/grpc') === true;
    this.asksToWait = POLLING_WORD.test(`${name} ${header('prefer')}`) || header('accept') === 'text/event-stream';
  }
}

export class IncomingRequests {
  /** The requests whose response has not ended, oldest first. Their clients may have left. */
  readonly unfinished = new Set<IncomingRequest>();
  /** The requests that have got an error status, or no complete response. */
  readonly failed: { readonly request: IncomingRequest; readonly atMicros: Micros }[] = [];
  /** By route. */
  readonly errorsInARow = new Map<string, ErrorsInARow>();
  lastReceivedMicros: Micros = -1;
  lastAnswerMicros: Micros = -1;
  slowestAnswerMicros: Micros = 0;
  readonly #guest: Guest;
  readonly #endedRoutes = new Set<string>();
  /** The routes that have had a response without a server error. */
  readonly #workedRoutes = new Set<string>();
  /** Those of the event at `lastReceivedMicros`. */
  #newest: IncomingRequest[] = [];

  constructor(guest: Guest) {
    this.#guest = guest;
  }

  get #nowMicros(): Micros {
    return this.#guest.clock.eventMicros;
  }

  /** The unfinished requests whose clients still wait. */
  get open(): IncomingRequest[] {
    return [...this.unfinished].filter(({ broken }) => broken === undefined);
  }

  /** The routes that have worked before, and now get server errors. */
  get brokenRoutes(): [route: string, errors: ErrorsInARow][] {
    return [...this.errorsInARow].filter(([route]) => this.#workedRoutes.has(route));
  }

  add(name: string, header: ReadHeader): IncomingRequest {
    const request = new IncomingRequest(name, header, this.#guest.resources.activeConnection, this.#nowMicros);
    if (this.lastReceivedMicros !== request.receivedMicros) this.#newest = [];
    this.lastReceivedMicros = request.receivedMicros;
    this.#newest.push(request);
    this.unfinished.add(request);
    this.#guest.activity?.noteRequest(request);
    return request;
  }

  /** Call this when the process starts something that takes time. */
  noteWork(delayMicros: Micros = 0): void {
    if (delayMicros >= SHORTEST_TIMEOUT || this.lastReceivedMicros !== this.#nowMicros) return;
    for (const request of this.#newest) request.hasStartedWork = true;
  }

  noteAnswer(request: IncomingRequest, status: number, header: ReadHeader): void {
    request.status = status;
    const length = header('content-length');
    request.length = length === undefined ? undefined : Number(length);
    request.hasStreamType = STREAM_TYPE.test(header('content-type') ?? '');
    request.writtenMicros = this.lastAnswerMicros = this.#nowMicros;
    this.slowestAnswerMicros = Math.max(this.slowestAnswerMicros, this.#nowMicros - request.receivedMicros);
    this.#noteStatus(request.route, status);
  }

  #noteStatus(route: string, status: number): void {
    const [isError, lastMicros] = [isServerError(status), this.#nowMicros];
    if (isError) {
      const { sinceMicros = lastMicros, count = 0 } = this.errorsInARow.get(route) ?? {};
      this.errorsInARow.set(route, { sinceMicros, lastMicros, count: count + 1, status });
    } else {
      this.errorsInARow.delete(route);
      this.#workedRoutes.add(route);
    }
    this.#guest.probe.watchAnswer?.(route, isError);
  }

  noteWrite(request: IncomingRequest, chunk: string | Uint8Array, isLast = false): void {
    if (request.broken !== undefined) request.lostWrites += 1;
    const isFirst = request.broken === undefined ? request.body.bytes === 0 : request.lostWrites === 1;
    if (isFirst && !isLast) request.place = locateCaller(currentStack()) ?? request.place;
    request.body.add(chunk, 'utf8');
    request.writtenMicros = this.#nowMicros;
  }

  noteEnd(request: IncomingRequest): void {
    if (!this.unfinished.delete(request) || request.broken !== undefined) return;
    this.#endedRoutes.add(request.route);
    this.#guest.cutResponses.check(request);
    if (request.connection !== undefined) request.connection.hasAnswered = true;
    if ((request.status ?? 0) >= 400) this.failed.push({ request, atMicros: this.#nowMicros });
  }

  noteClose(request: IncomingRequest, isByClient: boolean): void {
    if (!this.unfinished.has(request) || request.broken !== undefined) return;
    request.broken = { atMicros: this.#nowMicros, isByClient };
    this.failed.push({ request, atMicros: this.#nowMicros });
  }

  /** Whether the response may stay open for as long as its client likes. */
  isLongLived({ status, route, asksToWait, isGrpc, length, hasStreamType }: IncomingRequest): boolean {
    if (asksToWait || hasStreamType) return true;
    // Only earlier responses show that a method of gRPC, or a body without a length, is meant to end.
    return (status === undefined ? isGrpc : length === undefined) && !this.#endedRoutes.has(route);
  }
}
