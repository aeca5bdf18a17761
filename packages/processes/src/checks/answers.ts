/** The rule `process/answers`: each request gets a response, and each response ends. */
import { formatMicros } from '@barksim/sim-core';
import type { Guest } from '../guest/guest.ts';
import type { IncomingRequest } from './incoming-requests.ts';
import { IDLE } from './resources.ts';
import { adviseTimeout, describeCall, findWaitingCalls } from './stuck-calls.ts';
import { at, hasLongTimeout, type Surroundings, type Suspicion } from './suspicion.ts';

export function findUnanswered(guest: Guest, surroundings: Surroundings): Suspicion[] {
  const { requests } = guest;
  return [...requests.unfinished].flatMap((request) => {
    if (requests.isLongLived(request) || request.awaitsBody()) return [];
    return (request.status === undefined ? findSilence : findMissingEnd)(request, guest, surroundings) ?? [];
  });
}

/**
 * If the client has given up, the request must be from after the faults, and the process must not have answered any other
 * request since. A request that has waited little longer than the slowest answer took may still get one.
 */
function findSilence(request: IncomingRequest, guest: Guest, surroundings: Surroundings): Suspicion | undefined {
  const { name, place, receivedMicros, broken } = request;
  const { lastAnswerMicros, slowestAnswerMicros } = guest.requests;
  const waitedMicros = guest.clock.eventMicros - receivedMicros;
  const isStuck = broken === undefined || receivedMicros > Math.max(surroundings.faultsEndMicros, lastAnswerMicros);
  if (!isStuck || waitedMicros <= Math.max(IDLE, 1.5 * slowestAnswerMicros)) return undefined;
  if (hasLongTimeout(guest, receivedMicros)) return undefined;
  const waiting = findWaitingCalls(guest).find(({ call }) => call.startedAtMicros >= receivedMicros);
  const reason =
    waiting === undefined
      ? 'Send a response on every path, also after an error'
      : `It waits for its call ${describeCall(waiting)}. ${adviseTimeout(waiting)}`;
  const seen = `has not answered ${name} for ${formatMicros(waitedMicros)}${at(place)}. ${reason}`;
  return { seen, sinceMicros: receivedMicros };
}

function findMissingEnd(request: IncomingRequest, { clock }: Guest): Suspicion | undefined {
  const { name, place, writtenMicros, broken, connection, body, length } = request;
  const waitedMicros = clock.eventMicros - writtenMicros;
  const waitsForClient = (connection?.connection?.pendingBytes ?? 0) > 0 || request.isBlocked();
  if (broken !== undefined || waitsForClient || body.bytes === length || waitedMicros < IDLE) return undefined;
  const seen =
    `has begun the response to ${name}${at(place)}, and has added nothing for ${formatMicros(waitedMicros)}. ` +
    'If its source fails, call response.destroy(). pipeline() does this, and pipe() does not';
  return { seen, sinceMicros: writtenMicros };
}
