/**
 * Reports a process if it keeps a client waiting for a minute while retrying a call without backoff. This is part of
 * the `process/retries-subside` rule. Background retries and long waits with few retries aren't reported, because they
 * may be intentional.
 */
import { formatMicros, MINUTE, SECOND, type Micros } from '@barksim/sim-core';
import { aboutRequest } from '@barksim/wire';
import type { FailuresInARow } from '../watch/call-history.ts';
import type { IncomingRequest } from '../watch/incoming-requests.ts';
import { at, inFile } from '../watch/places.ts';
import type { Resource } from '../watch/resources.ts';
import type { WatchedProcess } from '../watch/watched-process.ts';

/** The longest that a client should wait for a response, unless the route is listed in `longLived`. */
export const LONG_WAIT_MICROS: Micros = MINUTE;

/** How many failed calls per minute, in total and per incoming request, indicate retries without backoff. */
const MAX_FAILURES = { inAll: 600, perRequest: 100 };
/** If this many outgoing calls fail while a request is waiting, the report blames the wait on a retry loop. */
const LOOP_FAILURES = 10;
/** A retry loop counts as finished after this long without a failure. */
const LOOP_PAUSE_MICROS: Micros = 10 * SECOND;

export class EndlessRetries {
  readonly #watched: WatchedProcess;
  #nextLookMicros: Micros = 0;

  constructor(watched: WatchedProcess) {
    this.#watched = watched;
  }

  /** Call this when an outgoing call or connection attempt fails. */
  noteFailure({ target, site }: Resource): void {
    const { clock, callHistory, requests, hostName } = this.#watched;
    const failures = callHistory.failuresInARow.get(target)!;
    if (failures.times.length < MAX_FAILURES.inAll || clock.eventMicros < this.#nextLookMicros) return;
    this.#nextLookMicros = clock.eventMicros + SECOND;
    const fromMicros = clock.eventMicros - LONG_WAIT_MICROS;
    const request = findWaitingRequest(this.#watched);
    if (request === undefined || request.receivedMicros > fromMicros) return;
    // Each of these requests may have made its own attempts.
    const requestCount = requests.unfinished.size + requests.countEndedSince(fromMicros);
    const count = failures.times.filter((time) => time > fromMicros).length;
    if (count < Math.max(MAX_FAILURES.inAll, MAX_FAILURES.perRequest * requestCount)) return;
    this.#nextLookMicros = Infinity;
    const waited = formatMicros(clock.eventMicros - request.receivedMicros);
    this.#watched.report({
      rule: 'process/retries-subside',
      subject: `retries without a backoff while a client waits${inFile(site.place)}`,
      expected: 'a process limits its retries or backs off while a client is waiting',
      seen: `${hostName} has not answered ${request.name} for ${waited}. ${describeLoop(failures, request)}`,
      about: aboutRequest(request.name),
    });
  }
}

/** Returns the oldest request whose response hasn't started, ignoring long-lived routes. */
export function findWaitingRequest({ requests }: WatchedProcess): IncomingRequest | undefined {
  return requests.open.find(({ status, isLongLived }) => status === undefined && !isLongLived);
}

/** Describes the retry loop that has been running while a request was waiting, if there is one. */
export function adviseOnLoop({ callHistory, clock }: WatchedProcess, request: IncomingRequest): string | undefined {
  const loop = [...callHistory.failuresInARow.values()].find(
    (each) => countDuring(request, each) >= LOOP_FAILURES && clock.eventMicros - each.times.at(-1)! < LOOP_PAUSE_MICROS,
  );
  return loop && describeLoop(loop, request);
}

function countDuring({ receivedMicros }: IncomingRequest, { times }: FailuresInARow): number {
  return times.filter((time) => time >= receivedMicros).length;
}

function describeLoop(failures: FailuresInARow, request: IncomingRequest): string {
  const { socket, failure } = failures;
  const outcome = failure === 'EOF' ? 'the connection keeps closing' : `keeps getting ${failure}`;
  const count = countDuring(request, failures);
  return (
    `It retries in a loop: it has tried ${socket.target}${at(socket.site.place)} ${count} times since, ` +
    `and ${outcome}. Limit the number of retries, and then respond with an error`
  );
}
