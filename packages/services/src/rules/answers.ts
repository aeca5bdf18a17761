/** The `process/answers` rule: every request must get a complete response. */
import { formatMicros, type Micros } from '@barksim/sim-core';
import { aboutRequest } from '@barksim/wire';
import type { IncomingRequest } from '../watch/incoming-requests.ts';
import { at } from '../watch/places.ts';
import { IDLE } from '../watch/resources.ts';
import type { WatchedProcess } from '../watch/watched-process.ts';
import { adviseOnLoop, LONG_WAIT_MICROS } from './endless-retries.ts';
import {
  aboutCall,
  adviseTimeout,
  CALLS_END,
  describeCall,
  findWaitingCalls,
  isDead,
  isStillAwaited,
  subjectOfWait,
} from './stuck-calls.ts';
import type { ProcessSuspicion, Surroundings } from './suspicion.ts';

export function adviseLongLived({ route }: IncomingRequest): string {
  return `If it is a stream or a long poll, add longLived: ['${route}'] to its nodeProcess()`;
}

/** Call this when a response begins. Warns if it is late, unless the request's own stuck call was just reported. */
export function checkWait(watched: WatchedProcess, request: IncomingRequest): void {
  const waitedMicros = watched.clock.eventMicros - request.receivedMicros;
  if (waitedMicros < LONG_WAIT_MICROS || request.isLongLived) return;
  const isExplained = watched.callHistory.givenUp.some(
    ({ call, atMicros }) => request.calls.has(call) && watched.clock.eventMicros - atMicros < LONG_WAIT_MICROS,
  );
  if (isExplained) return;
  const advice = adviseOnLoop(watched, request) ?? 'Give outgoing calls a timeout: fetch waits 300 s by default';
  watched.report({
    rule: 'process/answers',
    subject: `answers ${request.route} late`,
    expected: 'each HTTP request gets its response within a minute',
    seen:
      `${watched.hostName} answers ${request.name} after ${formatMicros(waitedMicros)}. ` +
      `${advice}. ${adviseLongLived(request)}`,
    about: aboutRequest(request.name),
    isWarning: true,
  });
}

export function findUnanswered(watched: WatchedProcess, surroundings: Surroundings): ProcessSuspicion[] {
  return [...watched.requests.unfinished].flatMap((request) => {
    // Until the response begins, `writtenMicros` is the time when the request arrived.
    const waitedMicros = watched.clock.eventMicros - request.writtenMicros;
    if (request.isLongLived || request.served.awaitsBody?.() === true || waitedMicros < IDLE) return [];
    if (request.status !== undefined)
      return isAwaited(request, surroundings) ? (findMissingEnd(request, waitedMicros) ?? []) : [];
    if (isAwaited(request, surroundings)) return describeSilence(request, waitedMicros, watched, surroundings);
    return findHang(request, watched, surroundings) ?? [];
  });
}

/** Whether the client is still waiting, or only gave up long after the faults ended. */
function isAwaited({ broken, writtenMicros }: IncomingRequest, { faultsEndMicros }: Surroundings): boolean {
  return broken === undefined || broken.atMicros - Math.max(writtenMicros, faultsEndMicros) >= LONG_WAIT_MICROS;
}

/**
 * Checks a request that arrived after the faults and whose client left early. If the process hasn't responded to
 * anything since, it may be hung, or it may just have dropped the request. That's a warning, which keeps the run going.
 * It becomes a violation once clients have been trying for as long as a single request is allowed to wait.
 */
function findHang(
  request: IncomingRequest,
  watched: WatchedProcess,
  surroundings: Surroundings,
): ProcessSuspicion | undefined {
  const { broken, route, receivedMicros } = request;
  const { lastAnswerMicros, lastEndedMicros } = watched.requests;
  if (!broken!.isByClient || receivedMicros <= Math.max(surroundings.faultsEndMicros, lastAnswerMicros))
    return undefined;
  const silence = describeSilence(request, watched.clock.eventMicros - receivedMicros, watched, surroundings);
  if (lastEndedMicros - receivedMicros >= LONG_WAIT_MICROS) return silence;
  const seen = `${silence.seen}. The client disconnected, so the process may have dropped the request on purpose`;
  return { ...silence, subject: `may have stopped answering ${route}`, seen, isWarning: true };
}

function describeSilence(
  request: IncomingRequest,
  waitedMicros: Micros,
  watched: WatchedProcess,
  surroundings: Surroundings,
): ProcessSuspicion {
  const { name, route, place, receivedMicros } = request;
  const loop = adviseOnLoop(watched, request);
  // In a retry loop, the current attempt isn't the cause, so only consider calls that have waited a long time.
  const calls = findWaitingCalls(watched).filter(
    ({ call }) => loop === undefined || watched.clock.eventMicros - call.startedAtMicros >= waitedMicros / 2,
  );
  const later = calls.filter(({ call }) => call.startedAtMicros >= receivedMicros);
  const own = calls.find((each) => request.calls.has(each.call) && isDead(each, surroundings));
  const kinds = [...new Set(later.map(({ call }) => call.kind))];
  const waiting =
    own ??
    later[0] ??
    // Replies come in order, so a command also waits for earlier commands on its connection.
    calls.find(({ call, socket }) => call.protocol.replies === 'each' && socket.usedMicros >= receivedMicros);
  let reason =
    loop ??
    `Send a response on every code path, even after an error. ${advisePool(watched)}${adviseLongLived(request)}`;
  if (waiting !== undefined) {
    const awaited = kinds.length > 1 ? `one of the calls ${kinds.join(', ')}` : `its call ${describeCall(waiting)}`;
    reason = `It is waiting for ${awaited}. ${adviseTimeout(waiting)}`;
  }
  const seen = `has not answered ${name} for ${formatMicros(waitedMicros)}${at(place)}. ${reason}`;
  const about = [...aboutRequest(name), ...(waiting === undefined ? [] : aboutCall(waiting))];
  const isTraced = own !== undefined && isStillAwaited(watched, own);
  const cause = waiting && { rule: CALLS_END.rule, subject: subjectOfWait(watched, waiting), isTraced };
  return { subject: `does not answer ${route}`, seen, about, cause, sinceMicros: receivedMicros };
}

/**
 * Returns a hint about pool exhaustion if the process has open connections. barksim can't see a request waiting for a
 * pool, so this is a guess.
 */
function advisePool({ resources }: WatchedProcess): string {
  if (resources.list('socket').length === 0) return '';
  return 'If it is waiting for a pooled connection, make sure that earlier requests release theirs. ';
}

function findMissingEnd(request: IncomingRequest, waitedMicros: Micros): ProcessSuspicion | undefined {
  const { name, route, place, writtenMicros, connection, body, length } = request;
  const waitsForClient = (connection?.connection?.pendingBytes ?? 0) > 0 || request.served.isBlocked?.() === true;
  if (waitsForClient || body.bytes === length) return undefined;
  const seen =
    `started responding to ${name}${at(place)}, but has written nothing for ${formatMicros(waitedMicros)}. ` +
    'If the source stream fails, call response.destroy(). pipeline() does this, but pipe() does not. ' +
    adviseLongLived(request);
  return {
    subject: `does not end its response to ${route}`,
    seen,
    about: aboutRequest(name),
    sinceMicros: writtenMicros,
  };
}
