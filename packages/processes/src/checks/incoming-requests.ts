/** Follows the HTTP/1 and HTTP/2 requests that a process has accepted, and its responses. */
import { ContractError, formatMicros, MINUTE, type Micros } from '@barksim/sim-core';
import { httpKind } from '@barksim/wire';
import { BodyOutline } from '../calls/body-outline.ts';
import type { Guest } from '../guest/guest.ts';
import { currentStack, locateCaller } from '../loader/source-positions.ts';
import type { Resource } from './resources.ts';

/** No client is meant to wait this long for a route that is not long-lived. */
export const LONG_WAIT_MICROS: Micros = MINUTE;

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
  /** Of the last one. Undefined if the process has closed the connection instead. */
  readonly status: number | undefined;
}

export class IncomingRequest {
  /** Such as `GET /orders/7`. */
  readonly name: string;
  /** The same for all requests that differ only in ids and queries. */
  readonly route: string;
  readonly receivedMicros: Micros;
  readonly connection: Resource | undefined;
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
  /** Whether a write waits for the window of its HTTP/2 stream. */
  isBlocked = (): boolean => false;
  /** Whether the process has room for more of the body of the request, and the client has not sent it yet. */
  awaitsBody = (): boolean => false;
  /** The line that has written a part of the response. */
  place: string | undefined = undefined;

  constructor(name: string, isLongLived: boolean, connection: Resource | undefined, nowMicros: Micros) {
    this.name = name;
    this.route = httpKind('', name);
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

export function adviseLongLived({ route }: IncomingRequest): string {
  return `If it is a stream or a long poll, add longLived: ['${route}'] to its nodeProcess()`;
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
  readonly #guest: Guest;
  /** The routes that have had a response without a server error. */
  readonly #workedRoutes = new Set<string>();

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

  add(name: string): IncomingRequest {
    const { options, resources, activity } = this.#guest;
    const isLongLived = options.longLived?.some((pattern) => pattern.test(name)) === true;
    const request = new IncomingRequest(name, isLongLived, resources.activeConnection, this.#nowMicros);
    this.lastReceivedMicros = request.receivedMicros;
    this.unfinished.add(request);
    activity?.noteRequest(request);
    return request;
  }

  noteAnswer(request: IncomingRequest, status: number, header: ReadHeader): void {
    request.status = status;
    const length = header('content-length');
    request.length = length === undefined ? undefined : Number(length);
    request.writtenMicros = this.lastAnswerMicros = this.#nowMicros;
    this.#noteStatus(request.route, status);
    if (this.#nowMicros - request.receivedMicros >= LONG_WAIT_MICROS && !request.isLongLived) this.#warnOfWait(request);
  }

  #warnOfWait(request: IncomingRequest): void {
    const waited = formatMicros(this.#nowMicros - request.receivedMicros);
    this.#guest.report({
      rule: 'process/answers',
      subject: `answers ${request.route} late`,
      expected: 'each HTTP request gets its response within a minute',
      seen: `${this.#guest.hostName} answers ${request.name} after ${waited}. Give its calls a timeout: that of fetch is 300 s. ${adviseLongLived(request)}`,
      isWarning: true,
    });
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
    if (status !== undefined) this.#guest.probe.watchAnswer?.(route, isError);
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
    this.#guest.cutResponses.check(request);
    if (request.connection !== undefined) request.connection.hasAnswered = true;
    if ((request.status ?? 0) >= 400) this.failed.push({ request, atMicros: this.#nowMicros });
  }

  noteClose(request: IncomingRequest, isByClient: boolean): void {
    if (!this.unfinished.has(request) || request.broken !== undefined) return;
    request.broken = { atMicros: this.#nowMicros, isByClient };
    if (!isByClient && !request.isLongLived && request.status === undefined) this.#noteStatus(request.route, undefined);
    this.failed.push({ request, atMicros: this.#nowMicros });
  }
}
