/** Follows the HTTP/1 and HTTP/2 requests that a process has accepted, and its responses. */
import { currentStack, locateCaller, type ResponseListener, type ServedRequest } from '@barksim/processes';
import { ContractError, type Micros } from '@barksim/sim-core';
import { httpKind } from '@barksim/wire';
import { BodyOutline } from './body-outline.ts';
import type { Resource } from './resources.ts';
import type { ErrorsInARow, ProfilingProbe } from './service-status.ts';
import type { WatchedProcess } from './watched-process.ts';

/** Whether a server says that it is broken. Other statuses from 500 on, such as 501 and 507, refuse a request. */
export function isServerError(status: number): boolean {
  return status === 500 || (status >= 502 && status <= 504);
}

export class IncomingRequest {
  /** Such as `GET /orders/7`. */
  readonly name: string;
  /** The same for all requests that differ only in ids and queries. */
  readonly route: string;
  readonly receivedMicros: Micros;
  readonly connection: Resource | undefined;
  readonly served: ServedRequest;
  /** Whether the scenario says that the response may stay open for as long as its client likes. */
  readonly isLongLived: boolean;
  /** Undefined until the response begins. */
  status: number | undefined = undefined;
  /** From the header `Content-Length`. */
  length: number | undefined = undefined;
  readonly body = new BodyOutline();
  /** When the process last added to the response. */
  writtenMicros: Micros;
  /** Set if the connection or the stream has closed before the end of the response. */
  broken: { readonly atMicros: Micros; readonly isByClient: boolean } | undefined = undefined;
  /** Number of writes after that. */
  lostWrites = 0;
  /** When the process has ended the response, also if its client had left. */
  endedMicros: Micros | undefined = undefined;
  /** The line that has written a part of the response. */
  place: string | undefined = undefined;

  constructor(served: ServedRequest, isLongLived: boolean, connection: Resource | undefined, nowMicros: Micros) {
    this.served = served;
    this.name = served.name;
    this.route = httpKind('', served.name);
    this.receivedMicros = this.writtenMicros = nowMicros;
    this.connection = connection;
    this.isLongLived = isLongLived;
  }
}

/** Returns the pattern for a route of the option `longLived`, such as `GET /watch/*`. It matches with any query. */
export function patternOfRoute(route: string): RegExp {
  if (route.includes('/:'))
    throw new ContractError(`invalid route '${route}' in longLived: expected * in place of a parameter`);
  const parts = route.split('*').map((part) => part.replaceAll(/[^\w ]/g, String.raw`\$&`));
  return new RegExp(`^${parts.join('[^?]*')}(?:\\?|$)`);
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
  /** When a response has last ended or broken. */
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

  /** The unfinished requests whose clients still wait. */
  get open(): IncomingRequest[] {
    return [...this.unfinished].filter(({ broken }) => broken === undefined);
  }

  /** The routes that have worked before, and now get server errors. */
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
    const [isError, lastMicros] = [status === undefined || isServerError(status), this.#nowMicros];
    if (isError) {
      const { sinceMicros = lastMicros, count = 0 } = this.errorsInARow.get(route) ?? {};
      this.errorsInARow.set(route, { sinceMicros, lastMicros, count: count + 1, status });
    } else {
      this.errorsInARow.delete(route);
      this.#workedRoutes.add(route);
    }
    if (status !== undefined) (this.#watched.guest.probe as ProfilingProbe).watchAnswer?.(route, isError);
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
