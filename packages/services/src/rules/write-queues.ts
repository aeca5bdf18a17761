/** Finds sockets that a process keeps writing to even though the peer isn't keeping up. */
import { currentStack, locateCaller } from '@barksim/processes';
import type { Micros } from '@barksim/sim-core';
import { at, inFile } from '../watch/places.ts';
import { IDLE, type Backlog, type Resource } from '../watch/resources.ts';
import type { WatchedProcess } from '../watch/watched-process.ts';
import type { ProcessSuspicion } from './suspicion.ts';

const MEBIBYTE = 2 ** 20;
/** A write queue that keeps growing past this size gets a warning. Programs often cap their queues near this size. */
const USUAL_LIMIT_BYTES = MEBIBYTE;
const HIGHEST_LIMIT_BYTES = 32 * MEBIBYTE;

/** Call this before each write. Restarts a process with a huge queue, because it could exhaust the host's memory. */
export function noteSocketWrite(watched: WatchedProcess, record: Resource, socket: Backlog['socket']): void {
  // Without backpressure from the peer, a full queue only means that the process wrote a lot in a single event.
  if (!socket.writableNeedDrain || record.connection!.pendingBytes === 0) {
    record.backlog = undefined;
    return;
  }
  const now = watched.clock.eventMicros;
  record.backlog ??= { sinceMicros: now, lastMicros: now, place: locateCaller(currentStack()), socket };
  record.backlog.lastMicros = now;
  if (!isGrowing(record.backlog, now, HIGHEST_LIMIT_BYTES)) return;
  watched.reportAndRestart({
    rule: 'process/no-leak',
    subject: `fills a write queue${inFile(record.backlog.place)}`,
    expected: 'write queues do not pile up',
    seen: `${watched.hostName} ${describeQueue(record)}`,
  });
}

export function findGrowingQueues({ resources, clock }: WatchedProcess): ProcessSuspicion[] {
  return resources
    .list('socket', 'accepted socket')
    .filter(({ backlog }) => backlog !== undefined && isGrowing(backlog, clock.eventMicros, USUAL_LIMIT_BYTES))
    .map((record) => ({
      subject: `may fill a write queue${inFile(record.backlog!.place)}`,
      seen: describeQueue(record),
      sinceMicros: record.backlog!.sinceMicros,
      isWarning: true,
    }));
}

function isGrowing({ sinceMicros, lastMicros, socket }: Backlog, nowMicros: Micros, limitBytes: number): boolean {
  return lastMicros - sinceMicros >= IDLE && nowMicros - lastMicros < 2 * IDLE && socket.writableLength > limitBytes;
}

function describeQueue({ backlog, target, site }: Resource): string {
  return (
    `keeps writing to ${target}${at(backlog!.place ?? site.place)}, which reads too slowly: ` +
    `${Math.floor(backlog!.socket.writableLength / MEBIBYTE)} MiB queued in memory. ` +
    "When write() returns false, wait for 'drain' or close the connection"
  );
}
