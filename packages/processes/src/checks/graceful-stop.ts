/** The rule `process/stops-gracefully`: a process that a deploy asks to stop first finishes the requests that it has accepted. */
import { formatMicros, MILLISECOND, SECOND, type Micros } from '@barksim/sim-core';
import type { Guest } from '../guest/guest.ts';
import type { Machine } from '../machine/machine.ts';
import type { IncomingRequest } from './incoming-requests.ts';
import { at } from './suspicion.ts';

const RULE = 'process/stops-gracefully';
const EXPECTED = 'a deploy drops no request that a process has accepted';

/** A process that waits this long before it gives up on a request has a deadline, as it should. */
const SHORTEST_DEADLINE: Micros = SECOND;

const WITHOUT_HANDLER =
  'Node.js ends at once on SIGTERM, so most servers start out this way, and lose a few requests in each deploy. ' +
  "To finish them first, add: process.on('SIGTERM', () => server.close(() => process.exit()))";
const WITH_HANDLER = 'Exit only in the callback of server.close(), and close no connection that has a request';

/** Call this when the main process has ended. Its children and sidecars end with it. */
export function checkStop({ main: { guest: main }, lives, stopMicros, hasDiskFault }: Machine): void {
  // An uncaught error has its own rule.
  if (stopMicros === undefined || main.uncaught !== undefined || main.options.isOn?.(RULE) !== true) return;
  if (main.clock.eventMicros - stopMicros >= SHORTEST_DEADLINE) return;
  // A process may give up because of a failing disk, also while it stops.
  if (hasDiskFault && main.signal === undefined && main.exitCode !== 0) return;
  const dropped = lives.flatMap(({ guest }) => findDropped(guest, stopMicros));
  if (dropped.length === 0) return;
  const { name, place } = dropped[0]!;
  const what = `${name}${dropped.length > 1 ? ` and ${dropped.length - 1} more` : ''}${at(place)}`;
  const waited = formatMicros(main.clock.eventMicros - stopMicros);
  const seen =
    main.signal === 'SIGTERM' && main.clock.eventMicros === stopMicros
      ? `has no handler for SIGTERM, and drops the request ${what}. ${WITHOUT_HANDLER}`
      : `exits ${waited} after SIGTERM, and drops the request ${what}. ${WITH_HANDLER}`;
  const hint = `If its clients retry, disable the rule "${RULE}"`;
  main.probe.always(false, RULE, EXPECTED, `${main.hostName} ${seen}. ${hint}`);
}

function findDropped({ requests, clock }: Guest, stopMicros: Micros): IncomingRequest[] {
  const now = clock.eventMicros;
  const isAround = (micros: Micros, start: Micros): boolean => micros >= start && micros < start + MILLISECOND;
  // The process may exit before Node.js has told the response that its client is gone.
  const isCutOff = ({ broken, connection }: IncomingRequest): boolean =>
    broken === undefined
      ? connection?.hasPeerEnded !== true
      : !broken.isByClient && (isAround(broken.atMicros, stopMicros) || isAround(now, broken.atMicros));
  // A long poll only waits for news. Its client asks again anyway.
  const isParked = ({ name, status, hasStartedWork }: IncomingRequest): boolean =>
    name.startsWith('GET ') && status === undefined && !hasStartedWork;
  return [...requests.unfinished].filter(
    (request) => isCutOff(request) && !requests.isLongLived(request) && !isParked(request),
  );
}
