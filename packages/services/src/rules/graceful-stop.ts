/** The rule `process/stops-gracefully`: a process that a deploy asks to stop first finishes the requests that it has accepted. */
import { formatMicros, MILLISECOND, SECOND, type Micros } from '@barksim/sim-core';
import { aboutRequest } from '@barksim/wire';
import type { IncomingRequest } from '../watch/incoming-requests.ts';
import { at } from '../watch/places.ts';
import { watchedOf, type WatchedProcess } from '../watch/watched-process.ts';
import { adviseLongLived } from './answers.ts';

const RULE = 'process/stops-gracefully';
const EXPECTED = 'a deploy drops no request that a process has accepted';

/** A process that waits this long before it gives up on a request may have a deadline, as it should. */
const SHORTEST_DEADLINE: Micros = SECOND;

const WITHOUT_HANDLER =
  'Node.js ends at once on SIGTERM, so most servers start out this way, and lose a few requests in each deploy. ' +
  "To finish them first, add: process.on('SIGTERM', () => server.close(() => process.exit()))";
const WITH_HANDLER = 'Exit only in the callback of server.close(), and close no connection that has a request';

/** Call this when the main process has ended. Its children and sidecars end with it. */
export function checkStop(main: WatchedProcess): void {
  const { uncaught, signal, exitCode, machine } = main.guest;
  const { lives, stopMicros } = machine;
  // `process/no-crash` or another rule has then reported the end.
  const isReported = main.isStoppedByRule || (uncaught !== undefined && main.options.onError !== 'restart');
  if (stopMicros === undefined || isReported) return;
  const waitedMicros = main.clock.eventMicros - stopMicros;
  const dropped = lives.flatMap(({ guest }) => findDropped(watchedOf(guest), stopMicros));
  if (dropped.length === 0) return;
  const [first] = dropped as [IncomingRequest];
  const what = `${first.name}${dropped.length > 1 ? ` and ${dropped.length - 1} more` : ''}${at(first.place)}`;
  // The process may have a deadline, or have met an error after which `onError` lets it end.
  const mayFail = main.options.onError !== 'report-exits' && signal === undefined && exitCode !== 0;
  const isWarning = waitedMicros >= SHORTEST_DEADLINE || mayFail;
  const seen =
    signal === 'SIGTERM' && waitedMicros === 0
      ? `has no handler for SIGTERM, and drops the request ${what}. ${WITHOUT_HANDLER}`
      : `exits ${formatMicros(waitedMicros)} after SIGTERM, and drops the request ${what}. ${WITH_HANDLER}`;
  main.report({
    rule: RULE,
    subject: isWarning ? 'gives up requests in a deploy' : 'drops requests in a deploy',
    expected: EXPECTED,
    seen: `${main.hostName} ${seen}. ${adviseLongLived(first)}`,
    about: aboutRequest(first.name),
    isWarning,
  });
}

function findDropped({ requests, clock, options }: WatchedProcess, stopMicros: Micros): IncomingRequest[] {
  const now = clock.eventMicros;
  const isAround = (micros: Micros, start: Micros): boolean => micros >= start && micros < start + MILLISECOND;
  // The process may exit before Node.js has told the response that its client is gone.
  const isCutOff = ({ broken, connection }: IncomingRequest): boolean =>
    broken === undefined
      ? connection?.hasPeerEnded !== true
      : !broken.isByClient && (isAround(broken.atMicros, stopMicros) || isAround(now, broken.atMicros));
  const isRetried = ({ connection }: IncomingRequest): boolean =>
    options.retryingPeers?.includes(connection?.connection?.endpoints.peer ?? -1) === true;
  return [...requests.unfinished].filter((request) => isCutOff(request) && !request.isLongLived && !isRetried(request));
}
