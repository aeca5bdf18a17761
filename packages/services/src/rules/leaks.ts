/**
 * The `process/no-leak` rule. Pools and caches also hold idle resources, so the rule never relies on counts. It reports
 * resources left open by failed requests or held for disconnected clients, and growing write queues.
 */
import { formatMicros } from '@barksim/sim-core';
import { aboutRequest } from '@barksim/wire';
import { at } from '../watch/places.ts';
import { IDLE } from '../watch/resources.ts';
import type { WatchedProcess } from '../watch/watched-process.ts';
import { ADVICE, describeResource, findLeftByFailures } from './left-by-failures.ts';
import type { ProcessSuspicion, Surroundings } from './suspicion.ts';
import { findGrowingQueues } from './write-queues.ts';

export function findLeaks(watched: WatchedProcess, surroundings: Surroundings): ProcessSuspicion[] {
  return [
    ...findLeftByFailures(watched, surroundings),
    ...findLostWrites(watched),
    ...findDeadSockets(watched, surroundings),
    ...findGrowingQueues(watched),
  ];
}

/** Finds streams whose timer or subscription outlives their client. */
function findLostWrites({ requests, clock }: WatchedProcess): ProcessSuspicion[] {
  return [...requests.unfinished].flatMap(({ name, route, place, broken, lostWrites, writtenMicros }) => {
    // A single write may just be a late response.
    if (broken === undefined || lostWrites < 2) return [];
    const writingMicros = writtenMicros - broken.atMicros;
    const silentMicros = clock.eventMicros - writtenMicros;
    if (silentMicros > writingMicros) return [];
    const seen =
      `is still writing to the response to ${name}${at(place)}, ${formatMicros(writingMicros)} after its client ` +
      "disconnected. Clear its timer or remove its listener in response.on('close')";
    return {
      subject: `keeps writing to ${route} after its client has left`,
      seen,
      about: aboutRequest(name),
      sinceMicros: broken.atMicros,
    };
  });
}

/** Finds accepted connections whose client is gone. */
function findDeadSockets(watched: WatchedProcess, { isLost }: Surroundings): ProcessSuspicion[] {
  const { resources, clock } = watched;
  return resources.list('accepted socket').flatMap((socket) => {
    const { connection, hasPeerEnded, isWebSocket, usedMicros: sinceMicros } = socket;
    if (clock.eventMicros - sinceMicros < IDLE) return [];
    // If there is data to send, TCP detects the lost connection and closes it.
    const hasVanished = isWebSocket === true && connection!.isAtRest && isLost(connection!);
    if (hasVanished) {
      const seen =
        `keeps ${describeResource(socket)} forever: the client vanished without closing its WebSocket. Send a ` +
        'ping every 30 s and terminate the clients that do not answer, or call socket.setKeepAlive(true, 30_000)';
      return { subject: 'keeps a WebSocket open after its client vanished', seen, sinceMicros };
    }
    if (hasPeerEnded !== true) return [];
    const seen = `still holds ${describeResource(socket)}, which the client has closed. ${ADVICE['accepted socket']}`;
    return { subject: 'keeps a connection that its client has closed', seen, sinceMicros };
  });
}
