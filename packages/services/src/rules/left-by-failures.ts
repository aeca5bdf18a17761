/**
 * The part of `process/no-leak` that checks what failed requests leave open.
 *
 * An idle resource may belong to a pool, a cache or a singleton, so it only counts as lost if all of these hold:
 *
 * 1. A failed request was the last to use it (`findLeftover`).
 * 2. It isn't about to be closed by a client or a timeout (`listUnclaimed`, `hasLongTimeout`).
 * 3. Other requests show that the same code doesn't keep such resources (`judgeLeftover`).
 *
 * `test-process/leak-probe.ts` sends those other requests.
 */
import type { Micros } from '@barksim/sim-core';
import { aboutRequest } from '@barksim/wire';
import type { IncomingRequest } from '../watch/incoming-requests.ts';
import { at, inFile } from '../watch/places.ts';
import { IDLE, type ClosedResource, type Resource, type Site } from '../watch/resources.ts';
import type { WatchedProcess } from '../watch/watched-process.ts';
import { WARNING_MICROS, type ProcessSuspicion, type Surroundings } from './suspicion.ts';

export const ADVICE = {
  file: 'Close it in a `finally`, or connect its stream with pipeline(), which closes it after an error',
  socket: 'Close it in a `finally`, or share one client between all requests',
  'accepted socket': "Call socket.destroy() or socket.end() on 'end'",
  interval: "Call clearInterval() in a `finally`, or on the connection's 'close' event",
} as const;

/** A file, socket or interval that is still open, and that a failed request was the last to use. */
export interface Leftover {
  readonly resource: Resource;
  readonly request: IncomingRequest;
  /** When the request finished. */
  readonly endMicros: Micros;
}

/** Whether a resource was leaked (`lost`), needs more test requests to decide (`suspect`), or is `kept` for reuse. */
export type LeftoverVerdict = 'lost' | 'suspect' | 'kept';

export function findLeftByFailures(watched: WatchedProcess, { isProbing }: Surroundings): ProcessSuspicion[] {
  const hasLeftover = ({ open }: Site): boolean => [...open].some((each) => findLeftover(watched, each) !== undefined);
  const sites = watched.resources.sites.filter((site) => site.kind !== 'accepted socket' && hasLeftover(site));
  const unclaimed = sites.flatMap((site) => listUnclaimed(watched, site));
  return unclaimed.flatMap((resource) => {
    const leftover = findLeftover(watched, resource);
    if (leftover === undefined || hasLongTimeout(watched, resource)) return [];
    const leak = describeLeftover(watched, leftover);
    if (judgeLeftover(watched, leftover) === 'lost') return leak;
    return isProbing
      ? { ...leak, subject: 'holds a resource from a failed request', isWarning: true, isUndecided: true }
      : [];
  });
}

/**
 * Returns the idle resources that a call site opened, most recently used first. Leaves out those that may be open on
 * behalf of a client that is still connected.
 */
function listUnclaimed(watched: WatchedProcess, site: Site): Resource[] {
  site.requireStack();
  const arrivals = listClientArrivals(watched);
  const isIdle = ({ usedMicros, awaitsReply }: Resource): boolean =>
    watched.clock.eventMicros - usedMicros >= IDLE && awaitsReply !== true;
  const wasOpenedForClient = ({ openedMicros }: Resource): boolean =>
    arrivals.some((arrival) => arrival <= openedMicros && openedMicros < arrival + IDLE);
  const idle = [...site.open].filter((each) => isIdle(each) && !wasOpenedForClient(each));
  // A cache may have a single timeout for all its entries, which it sets with the first one.
  if (idle.length === 0 || hasLongTimeout(watched, idle[0]!)) return [];
  // A slow call can delay opening a resource, so each client that arrived earlier may still own one.
  const possibleOwners = arrivals.filter((arrival) => arrival <= idle.at(-1)!.openedMicros);
  if (idle.length <= possibleOwners.length) return [];
  return idle.toSorted((left, right) => right.usedMicros - left.usedMicros);
}

/** Returns when each request in progress arrived, and when each open WebSocket or non-HTTP connection was accepted. */
function listClientArrivals({ requests, resources }: WatchedProcess): Micros[] {
  const { open } = requests;
  const isHttp = (socket: Resource): boolean =>
    socket.hasAnswered === true || open.some(({ connection }) => connection === socket);
  const others = resources.list('accepted socket').filter((socket) => socket.isWebSocket === true || !isHttp(socket));
  return [...open.map(({ receivedMicros }) => receivedMicros), ...others.map(({ openedMicros }) => openedMicros)];
}

/** Whether a long timeout, set while the resource was in use, is still pending and might close it. */
function hasLongTimeout({ guest }: WatchedProcess, { openedMicros, usedMicros }: Resource): boolean {
  return guest.timers.list().some(({ isInterval, delayMicros, setAtMicros = 0 }) => {
    const isNear = setAtMicros > openedMicros - IDLE && setAtMicros < usedMicros + IDLE;
    return !isInterval && isNear && delayMicros >= WARNING_MICROS;
  });
}

export function describeResource({ site, target }: Resource): string {
  const names = { file: 'the file', socket: 'a connection to', 'accepted socket': 'a connection from' };
  return `${site.kind === 'interval' ? 'an interval of' : names[site.kind]} ${target}${at(site.place)}`;
}

/** Finds the failed request that may have been the last to use a resource, if there is one. */
export function findLeftover({ requests }: WatchedProcess, resource: Resource): Leftover | undefined {
  const { site, openedMicros, usedMicros, answeredMicros, awaitsReply, connection } = resource;
  if (awaitsReply === true || answeredMicros === usedMicros) return undefined;
  if (connection !== undefined && (!connection.isOpen || connection.hasEnded)) return undefined;
  // Connections are the only resources that can be pooled.
  const takenMicros = site.kind === 'socket' ? usedMicros : openedMicros;
  const failures = requests.failed
    .map(({ request, atMicros }) => ({ resource, request, endMicros: request.endedMicros ?? atMicros }))
    .filter(({ request, endMicros }) => request.receivedMicros <= takenMicros && usedMicros < endMicros + IDLE);
  return failures.find(({ endMicros }) => endMicros >= usedMicros) ?? failures.at(-1);
}

export function judgeLeftover(watched: WatchedProcess, leftover: Leftover): LeftoverVerdict {
  const { resource, request, endMicros } = leftover;
  const { open, closed } = findAlike(watched, resource);
  // A cache, or a pool with a minimum size, would also keep the resources that other requests opened.
  const keepsOthers = open.some(
    (other) =>
      other.openedMicros >= request.receivedMicros &&
      watched.clock.eventMicros - other.usedMicros >= IDLE &&
      findLeftover(watched, other) === undefined,
  );
  if (!keepsOthers && closed.some((other) => provesLoss(watched, other, leftover))) return 'lost';
  // A newer resource suggests a leak: a pool would have reused the leftover, and a cache would have evicted it first.
  const successors = resource.site.kind === 'socket' ? [...open, ...closed] : closed;
  return successors.some(({ openedMicros }) => openedMicros > endMicros + IDLE) ? 'suspect' : 'kept';
}

/**
 * Returns the resources opened by the same code. For a SQL connection, also includes connections to the same server
 * that ran the same kind of statement, wherever they were opened.
 */
function findAlike(
  { resources }: WatchedProcess,
  { site, calls }: Resource,
): { open: Resource[]; closed: ClosedResource[] } {
  site.requireStack();
  const work = calls?.lastWork;
  const isAlike = (other: Site): boolean =>
    other === site || (work?.statement !== undefined && other.server === site.server);
  const sites = resources.sites.filter(isAlike);
  const didSameWork = (kinds: ReadonlySet<string> | undefined): boolean => work === undefined || kinds!.has(work.kind);
  return {
    open: sites.flatMap(({ open }) => [...open].filter((other) => didSameWork(other.calls?.kinds))),
    closed: sites.flatMap(({ closed }) => closed.filter(({ callKinds }) => didSameWork(callKinds))),
  };
}

/** Whether `leftover` must have leaked, judging by when and why the program closed a similar resource, `other`. */
function provesLoss({ requests }: WatchedProcess, other: ClosedResource, leftover: Leftover): boolean {
  const { resource, request, endMicros } = leftover;
  const { site, openedMicros } = resource;
  // The pool had to open another connection, long after the failed request finished, and later closed it as idle.
  if (other.closing === 'when idle') return site.kind === 'socket' && other.openedMicros >= endMicros + WARNING_MICROS;
  if (other.closing !== 'with its request' || openedMicros < request.receivedMicros) return false;
  // Closing after a failure proves nothing, because a client also closes a shared connection when a call fails.
  const hasFailed = requests.failed.some(
    ({ request: { receivedMicros, broken, status } }) =>
      receivedMicros === other.requestMicros && (broken !== undefined || status! >= 500),
  );
  if (hasFailed) return false;
  // The leftover might be a shared resource that replaced the earlier one, unless this code never keeps files open.
  if (other.openedMicros <= Math.max(endMicros, openedMicros))
    return site.kind === 'file' && site.closed.every(({ closing }) => closing === 'with its request');
  // A dependency starts the intervals for all its clients from the same line, including those for a shared client.
  return site.kind !== 'interval' || isOwnCode(site);
}

function isOwnCode({ source }: Site): boolean {
  return source !== undefined && !source.file.includes('node_modules/');
}

export function describeLeftover(watched: WatchedProcess, leftover: Leftover): ProcessSuspicion {
  const { resource, request } = leftover;
  const { site, connection, target, usedMicros } = resource;
  const subject =
    connection === undefined
      ? `${site.kind}s${inFile(site.place)}`
      : `connections to ${watched.groupOf(connection.endpoints.peer)}`;
  // The line that opened a pooled connection has nothing to do with the leak.
  const isPooled = connection !== undefined && !(isOwnCode(site) && resource.openedMicros >= request.receivedMicros);
  const held = isPooled ? `a connection to ${target}` : describeResource(resource);
  const proof = 'It is not being kept for reuse, because other requests each open and close a separate one. ';
  const duty = connection === undefined ? 'close' : 'release or close';
  const advice =
    connection === undefined && isOwnCode(site)
      ? ADVICE[site.kind]
      : `The code that uses it must ${duty} it even after a failure. If that's a library, try a later version`;
  return {
    subject: `leaks ${subject}`,
    seen: `still holds ${held} from the request ${request.name}, which ${describeFailure(leftover)}. ${proof}${advice}`,
    about: aboutRequest(request.name),
    sinceMicros: usedMicros,
  };
}

function describeFailure({ resource, request: { broken, status, receivedMicros } }: Leftover): string {
  const end = broken === undefined ? `got status ${status}` : 'lost its connection';
  const failed = resource.calls?.findFailure(receivedMicros);
  return failed === undefined ? end : `${end}. Its call ${failed.kind} failed with ${failed.outcome}`;
}
