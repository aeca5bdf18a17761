/** The `process/stops-gracefully` rule: during a deploy, a process must finish its requests before it exits. */
import { formatMicros, MILLISECOND, SECOND, type Micros } from '@barksim/sim-core';
import { aboutRequest } from '@barksim/wire';
import type { IncomingRequest } from '../watch/incoming-requests.ts';
import { at } from '../watch/places.ts';
import { watchedOf, type WatchedProcess } from '../watch/watched-process.ts';
import { adviseLongLived } from './answers.ts';

/** A process that waits at least this long before dropping a request may have a deliberate shutdown timeout. */
const SHORTEST_DEADLINE: Micros = SECOND;

const WITHOUT_HANDLER =
  'By default, Node.js exits immediately on SIGTERM, so a server loses a few requests on every deploy. ' +
  "To finish them first, add: process.on('SIGTERM', () => server.close(() => process.exit()))";
const WITH_HANDLER = 'Exit only in the server.close() callback, and do not close connections with active requests';

/** Call this when the main process exits. Its children and sidecars stop with it. */
export function checkStop(main: WatchedProcess): void {
  const { uncaught, signal, exitCode, machine } = main.guest;
  const { guests, stopMicros } = machine;
  // In these cases, `process/no-crash` or another rule has already reported the exit.
  const isReported = main.isStoppedByRule || (uncaught !== undefined && main.options.onError !== 'restart');
  if (stopMicros === undefined || isReported) return;
  const waitedMicros = main.clock.eventMicros - stopMicros;
  const dropped = guests.flatMap((guest) => findDropped(watchedOf(guest), stopMicros));
  if (dropped.length === 0) return;
  const [first] = dropped as [IncomingRequest];
  const what = `${first.name}${dropped.length > 1 ? ` and ${dropped.length - 1} more` : ''}${at(first.place)}`;
  // Only warn if the process may have a shutdown timeout, or hit a disk error or one that `onError` allows.
  const isAllowed = main.options.onError !== 'report-exits' || main.guest.probe.hasHadDiskError();
  const mayFail = isAllowed && signal === undefined && exitCode !== 0;
  const isWarning = waitedMicros >= SHORTEST_DEADLINE || mayFail;
  const seen =
    signal === 'SIGTERM' && waitedMicros === 0
      ? `has no handler for SIGTERM, and drops the request ${what}. ${WITHOUT_HANDLER}`
      : `exits ${formatMicros(waitedMicros)} after SIGTERM, and drops the request ${what}. ${WITH_HANDLER}`;
  main.report({
    rule: 'process/stops-gracefully',
    subject: isWarning ? 'abandons requests in a deploy' : 'drops requests in a deploy',
    expected: 'a deploy does not drop requests that a process has accepted',
    seen: `${main.hostName} ${seen}. ${adviseLongLived(first)}`,
    about: aboutRequest(first.name),
    isWarning,
  });
}

function findDropped({ requests, clock, options }: WatchedProcess, stopMicros: Micros): IncomingRequest[] {
  const now = clock.eventMicros;
  const isAround = (micros: Micros, start: Micros): boolean => micros >= start && micros < start + MILLISECOND;
  // The process can exit before Node.js notifies the response that its client is gone.
  const isCutOff = ({ broken, connection }: IncomingRequest): boolean =>
    broken === undefined
      ? connection?.hasPeerEnded !== true
      : !broken.isByClient && (isAround(broken.atMicros, stopMicros) || isAround(now, broken.atMicros));
  const isRetried = ({ connection }: IncomingRequest): boolean =>
    options.retryingPeers?.includes(connection?.connection?.endpoints.peer ?? -1) === true;
  return [...requests.unfinished].filter((request) => isCutOff(request) && !request.isLongLived && !isRetried(request));
}
