/** The rule `process/answers`: each request gets a response, and each response ends. */
import { formatMicros, type Micros } from '@barksim/sim-core';
import { aboutRequest } from '@barksim/wire';
import type { IncomingRequest } from '../watch/incoming-requests.ts';
import { at } from '../watch/places.ts';
import { IDLE } from '../watch/resources.ts';
import type { WatchedProcess } from '../watch/watched-process.ts';
import { adviseOnLoop, LONG_WAIT_MICROS } from './endless-retries.ts';
import { aboutCall, adviseTimeout, CALLS_END, describeCall, findWaitingCalls, subjectOfWait } from './stuck-calls.ts';
import type { ProcessSuspicion, Surroundings } from './suspicion.ts';

export function adviseLongLived({ route }: IncomingRequest): string {
  return `If it is a stream or a long poll, add longLived: ['${route}'] to its nodeProcess()`;
}

/** Call this when a response begins. Warns if it is late. */
export function checkWait(watched: WatchedProcess, request: IncomingRequest): void {
  const waitedMicros = watched.clock.eventMicros - request.receivedMicros;
  if (waitedMicros < LONG_WAIT_MICROS || request.isLongLived) return;
  const advice = adviseOnLoop(watched, request) ?? 'Give its calls a timeout: that of fetch is 300 s';
  watched.report({
    rule: 'process/answers',
    subject: `answers ${request.route} late`,
    expected: 'each HTTP request gets its response within a minute',
    seen: `${watched.hostName} answers ${request.name} after ${formatMicros(waitedMicros)}. ${advice}. ${adviseLongLived(request)}`,
    about: aboutRequest(request.name),
    isWarning: true,
  });
}

export function findUnanswered(watched: WatchedProcess, surroundings: Surroundings): ProcessSuspicion[] {
  return [...watched.requests.unfinished].flatMap((request) => {
    // It is the start of the request until the response begins.
    const waitedMicros = watched.clock.eventMicros - request.writtenMicros;
    if (request.isLongLived || request.served.awaitsBody?.() === true || waitedMicros < IDLE) return [];
    if (!isStillOwed(request, watched, surroundings)) return [];
    return request.status === undefined
      ? describeSilence(request, waitedMicros, watched)
      : (findMissingEnd(request, waitedMicros) ?? []);
  });
}

/**
 * A process may drop its work when the client leaves. It still owes a response if the request was open for long after
 * the faults, or if it has answered nobody since such a request.
 */
function isStillOwed(
  request: IncomingRequest,
  { requests }: WatchedProcess,
  { faultsEndMicros }: Surroundings,
): boolean {
  const { broken, status, writtenMicros } = request;
  if (broken === undefined) return true;
  if (broken.atMicros - Math.max(writtenMicros, faultsEndMicros) >= LONG_WAIT_MICROS) return true;
  return (
    broken.isByClient && status === undefined && writtenMicros > Math.max(faultsEndMicros, requests.lastAnswerMicros)
  );
}

function describeSilence(request: IncomingRequest, waitedMicros: Micros, watched: WatchedProcess): ProcessSuspicion {
  const { name, route, place, receivedMicros } = request;
  const loop = adviseOnLoop(watched, request);
  // The current attempt of a loop is not the cause.
  const calls = findWaitingCalls(watched).filter(
    ({ call }) => loop === undefined || watched.clock.eventMicros - call.startedAtMicros >= waitedMicros / 2,
  );
  const later = calls.filter(({ call }) => call.startedAtMicros >= receivedMicros);
  const kinds = [...new Set(later.map(({ call }) => call.kind))];
  const waiting =
    later[0] ??
    // Replies come in order, so a command also waits for the older ones of its connection.
    calls.find(({ call, socket }) => call.protocol.replies === 'each' && socket.usedMicros >= receivedMicros);
  const reason =
    waiting === undefined
      ? (loop ??
        `Send a response on every path, also after an error. ${advisePool(watched)}${adviseLongLived(request)}`)
      : `It waits for ${kinds.length > 1 ? `one of the calls ${kinds.join(', ')}` : `its call ${describeCall(waiting)}`}. ${adviseTimeout(waiting)}`;
  const seen = `has not answered ${name} for ${formatMicros(waitedMicros)}${at(place)}. ${reason}`;
  const about = [...aboutRequest(name), ...(waiting === undefined ? [] : aboutCall(waiting))];
  const cause = waiting && { rule: CALLS_END.rule, subject: subjectOfWait(waiting) };
  return { subject: `does not answer ${route}`, seen, about, cause, sinceMicros: receivedMicros };
}

/** A wait for a pool makes no call, so only the open connections hint at it. Returns a sentence, or an empty string. */
function advisePool({ resources }: WatchedProcess): string {
  if (resources.list('socket').length === 0) return '';
  return 'If it waits for a connection of a pool, make sure that earlier requests release theirs. ';
}

function findMissingEnd(request: IncomingRequest, waitedMicros: Micros): ProcessSuspicion | undefined {
  const { name, route, place, writtenMicros, connection, body, length } = request;
  const waitsForClient = (connection?.connection?.pendingBytes ?? 0) > 0 || request.served.isBlocked?.() === true;
  if (waitsForClient || body.bytes === length) return undefined;
  const seen =
    `has begun the response to ${name}${at(place)}, and has added nothing for ${formatMicros(waitedMicros)}. ` +
    `If its source fails, call response.destroy(). pipeline() does this, and pipe() does not. ${adviseLongLived(request)}`;
  return {
    subject: `does not end its response to ${route}`,
    seen,
    about: aboutRequest(name),
    sinceMicros: writtenMicros,
  };
}
