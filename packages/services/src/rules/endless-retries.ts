/**
 * The part of the rule `process/retries-subside` that finds a minute of retries without a backoff, while a client
 * waits. Such retries in the background may be meant, as may a long wait with few retries.
 */
import { formatMicros, MINUTE, SECOND, type Micros } from '@barksim/sim-core';
import { aboutRequest } from '@barksim/wire';
import type { FailuresInARow } from '../watch/call-history.ts';
import type { IncomingRequest } from '../watch/incoming-requests.ts';
import { at, inFile } from '../watch/places.ts';
import type { Resource } from '../watch/resources.ts';
import type { WatchedProcess } from '../watch/watched-process.ts';

/** No client is meant to wait this long for a route that is not long-lived. */
export const LONG_WAIT_MICROS: Micros = MINUTE;

/** Within `LONG_WAIT_MICROS`. No backoff leaves this many attempts, in all and for each request. */
const MAX_FAILURES = { inAll: 600, perRequest: 100 };
/** With this many failures during its wait, a request is taken to wait for them. That only chooses the advice. */
const LOOP_FAILURES = 10;
/** A loop has ended if it has had no failure for this long. */
const LOOP_PAUSE_MICROS: Micros = 10 * SECOND;

export class EndlessRetries {
  readonly #watched: WatchedProcess;
  #nextLookMicros: Micros = 0;

  constructor(watched: WatchedProcess) {
    this.#watched = watched;
  }

  /** Call this when an attempt has failed. */
  noteFailure({ target, site }: Resource): void {
    const { clock, callHistory, requests, hostName } = this.#watched;
    const failures = callHistory.failuresInARow.get(target)!;
    if (failures.times.length < MAX_FAILURES.inAll || clock.eventMicros < this.#nextLookMicros) return;
    this.#nextLookMicros = clock.eventMicros + SECOND;
    const fromMicros = clock.eventMicros - LONG_WAIT_MICROS;
    const request = findWaitingRequest(this.#watched);
    if (request === undefined || request.receivedMicros > fromMicros) return;
    // Each of these requests may have made attempts of its own.
    const requestCount = requests.unfinished.size + requests.countEndedSince(fromMicros);
    const count = failures.times.filter((time) => time > fromMicros).length;
    if (count < Math.max(MAX_FAILURES.inAll, MAX_FAILURES.perRequest * requestCount)) return;
    this.#nextLookMicros = Infinity;
    const waited = formatMicros(clock.eventMicros - request.receivedMicros);
    this.#watched.report({
      rule: 'process/retries-subside',
      subject: `retries without a backoff while a client waits${inFile(site.place)}`,
      expected: 'a process limits the retries for which a client waits, or waits longer between them',
      seen: `${hostName} has not answered ${request.name} for ${waited}. ${describeLoop(failures, request)}`,
      about: aboutRequest(request.name),
    });
  }
}

/** Returns the oldest request whose client waits for the start of a response that is not long-lived. */
export function findWaitingRequest({ requests }: WatchedProcess): IncomingRequest | undefined {
  return requests.open.find(({ status, isLongLived }) => status === undefined && !isLongLived);
}

/** Returns sentences about the loop of retries that has gone on while a request has waited, if there is one. */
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
  const outcome = failure === 'EOF' ? 'the connection is closed' : `it gets ${failure}`;
  return (
    `It retries in a loop: it has tried ${socket.target}${at(socket.site.place)} ${countDuring(request, failures)} times since, ` +
    `and ${outcome} again. Limit the number of retries, and then answer with an error`
  );
}
