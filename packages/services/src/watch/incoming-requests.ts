/** Tracks a process's incoming HTTP/1 and HTTP/2 requests, and its responses. */
import { currentStack, locateCaller, type ResponseListener, type ServedRequest } from '@barksim/processes';
import { ContractError, type Micros } from '@barksim/sim-core';
import { httpKind } from '@barksim/wire';
import { BodyOutline } from './body-outline.ts';
import type { OpenCall } from './outgoing-calls.ts';
import type { Resource } from './resources.ts';
import type { ErrorsInARow, ProfilingProbe } from './service-status.ts';
import type { WatchedProcess } from './watched-process.ts';

/** Whether a status code means that the server is broken. Other 5xx codes, such as 501 and 507, are refusals. */
export function isServerError(status: number): boolean {
  return status === 500 || (status >= 502 && status <= 504);
}

export class IncomingRequest {
  /** The method and path, such as `GET /orders/7`. */
  readonly name: string;
  /** The method and path without ids or query string, such as `GET /orders/*`. */
  readonly route: string;
  readonly receivedMicros: Micros;
  readonly connection: Resource | undefined;
  readonly served: ServedRequest;
  /** Whether the `longLived` option allows the response to stay open indefinitely. */
  readonly isLongLived: boolean;
  /** The response's status code, or undefined until the response begins. */
  status: number | undefined = undefined;
  /** The response's `Content-Length` header. */
  length: number | undefined = undefined;
  readonly body = new BodyOutline();
  /** The calls that the process made right after this request arrived, or right after a reply to one of these calls. */
  readonly calls = new WeakSet<OpenCall>();
  /** When the process last wrote to the response. */
  writtenMicros: Micros;
  /** Set if the connection or stream closed before the response was complete. */
  broken: { readonly atMicros: Micros; readonly isByClient: boolean } | undefined = undefined;
  /** Number of writes after the connection or stream closed. */
  lostWrites = 0;
  /** When the process ended the response, even if the client had already disconnected. */
  endedMicros: Micros | undefined = undefined;
  /** The source line of the first `write()` to the response, or of the first one after the connection closed. */
  place: string | undefined = undefined;

  constructor(served: ServedRequest, isLongLived: boolean, connection: Resource | undefined, nowMicros: Micros) {
    this.served = served;
    this.name = served.name;
    this.route = httpKind('', served.name);
    this.receivedMicros = this.writtenMicros = nowMicros;
    this.connection = connection;
    if (connection !== undefined) connection.request = this;
    this.isLongLived = isLongLived;
  }
}

/** Converts a route in the `longLived` option, such as `GET /watch/*`, to a regex that ignores the query string. */
export function patternOfRoute(route: string): RegExp {
  if (route.includes('/:'))
    throw new ContractError(`invalid route '${route}' in longLived: use * instead of a parameter`);
  const parts = route.split('*').map((part) => part.replaceAll(/[^\w ]/g, String.raw`\$&`));
  return new RegExp(`^${parts.join('[^?]*')}(?:\\?|$)`);
}

export class IncomingRequests {
  /** The requests whose response has not ended, oldest first. Their clients may have left. */
  readonly unfinished = new Set<IncomingRequest>();
  /** The requests that got an error status or no complete response. */
  readonly failed: { readonly request: IncomingRequest; readonly atMicros: Micros }[] = [];
  /** The current streak of server errors on each route. */
  readonly errorsInARow = new Map<string, ErrorsInARow>();
  lastReceivedMicros: Micros = -1;
  lastAnswerMicros: Micros = -1;
  /** When a response last ended or was cut off. */
  lastEndedMicros: Micros = -1;
  readonly #watched: WatchedProcess;
  /** The routes that have had a response without a server error. */
  readonly #workedRoutes = new Set<string>();
  readonly #endTimes: Micros[] = [];

  constructor(watched: WatchedProcess) {
    this.#watched = watched;
  }

  get #nowMicros(): Micros {
    return this.#watched.clock.eventMicros;
  }

  /** The unfinished requests whose clients are still waiting. */
  get open(): IncomingRequest[] {
    return [...this.unfinished].filter(({ broken }) => broken === undefined);
  }

  /** The routes that used to work, but now return server errors. */
  get brokenRoutes(): [route: string, errors: ErrorsInARow][] {
    return [...this.errorsInARow].filter(([route]) => this.#workedRoutes.has(route));
  }

  countEndedSince(micros: Micros): number {
    return this.#endTimes.length - 1 - this.#endTimes.findLastIndex((time) => time < micros);
  }

  add(served: ServedRequest): IncomingRequest {
    const { options, resources } = this.#watched;
    const isLongLived = options.longLived.some((pattern) => pattern.test(served.name));
    const request = new IncomingRequest(served, isLongLived, resources.activeConnection, this.#nowMicros);
    this.lastReceivedMicros = request.receivedMicros;
    this.unfinished.add(request);
    return request;
  }

  listenTo(request: IncomingRequest): ResponseListener {
    return {
      onHead: (status, length) => this.#noteAnswer(request, status, length),
      onWrite: (chunk, isLast) => this.#noteWrite(request, chunk, isLast),
      onEnd: () => this.#noteEnd(request),
      onClose: (what) => this.#noteClose(request, what === 'stream' || request.connection?.hasPeerEnded === true),
    };
  }

  #noteAnswer(request: IncomingRequest, status: number, length: string | undefined): void {
    request.status = status;
    request.length = length === undefined ? undefined : Number(length);
    request.writtenMicros = this.lastAnswerMicros = this.#nowMicros;
    this.#noteStatus(request.route, status);
    this.#watched.rules.onResponseHead(request);
  }

  #noteStatus(route: string, status: number | undefined): void {
    const isError = status === undefined || isServerError(status);
    const lastMicros = this.#nowMicros;
    if (isError) {
      const { sinceMicros = lastMicros, count = 0 } = this.errorsInARow.get(route) ?? {};
      this.errorsInARow.set(route, { sinceMicros, lastMicros, count: count + 1, status });
    } else {
      this.errorsInARow.delete(route);
      this.#workedRoutes.add(route);
    }
    const { probe, mask } = this.#watched.guest;
    if (status !== undefined) (probe as ProfilingProbe).watchAnswer?.(route, isError, mask);
  }

  #noteWrite(request: IncomingRequest, chunk: string | Uint8Array, isLast: boolean): void {
    if (request.broken !== undefined) request.lostWrites += 1;
    const isFirst = request.broken === undefined ? request.body.bytes === 0 : request.lostWrites === 1;
    if (isFirst && !isLast) request.place = locateCaller(currentStack()) ?? request.place;
    request.body.add(chunk, 'utf8');
    request.writtenMicros = this.#nowMicros;
  }

  #noteEnd(request: IncomingRequest): void {
    if (!this.unfinished.delete(request)) return;
    request.endedMicros = this.lastEndedMicros = this.#nowMicros;
    this.#endTimes.push(this.#nowMicros);
    if (request.broken !== undefined) return;
    this.#watched.rules.onResponseEnd(request);
    if (request.connection !== undefined) request.connection.hasAnswered = true;
    const source = this.#watched.resources.activeConnection;
    if ((request.status ?? 0) >= 400) this.failed.push({ request, atMicros: this.#nowMicros });
    else if (source !== undefined) source.answeredMicros = this.#nowMicros;
  }

  #noteClose(request: IncomingRequest, isByClient: boolean): void {
    if (!this.unfinished.has(request) || request.broken !== undefined) return;
    request.broken = { atMicros: this.#nowMicros, isByClient };
    this.lastEndedMicros = this.#nowMicros;
    if (!isByClient && !request.isLongLived && request.status === undefined) this.#noteStatus(request.route, undefined);
    this.failed.push({ request, atMicros: this.#nowMicros });
  }
}
