/**
 * The part of `process/no-leak` that judges what failed requests leave open.
 *
 * An idle resource may belong to a pool, a cache or a singleton. It is lost only if another request shows that the same
 * code does not keep such resources. `test-process/leak-probe.ts` sends these requests.
 */
import type { Micros } from '@barksim/sim-core';
import { aboutRequest } from '@barksim/wire';
import type { IncomingRequest } from '../watch/incoming-requests.ts';
import { at, inFile } from '../watch/places.ts';
import { IDLE, type ClosedResource, type Resource, type Site } from '../watch/resources.ts';
import type { WatchedProcess } from '../watch/watched-process.ts';
import { WARNING_MICROS, type ProcessSuspicion } from './suspicion.ts';

export const ADVICE = {
  file: 'Close it in a `finally`, or connect its stream with pipeline(), which closes it after an error',
  socket: 'Close it in a `finally`, or share one client between all requests',
  'accepted socket': "Call socket.destroy() or socket.end() on 'end'",
  interval: "Call clearInterval() in a `finally`, or on 'close' of the connection",
} as const;

/** A resource that nothing has used since a failed request. */
export interface Leftover {
  readonly resource: Resource;
  readonly request: IncomingRequest;
  /** When the request was over. */
  readonly endMicros: Micros;
}

/** `lost` is certain. `suspect` may also be a resource that is kept for one key. Nothing speaks against `kept`. */
export type LeftoverVerdict = 'lost' | 'suspect' | 'kept';

export function describeResource({ site, target }: Resource): string {
  const names = { file: 'the file', socket: 'a connection to', 'accepted socket': 'a connection from' };
  return `${site.kind === 'interval' ? 'an interval of' : names[site.kind]} ${target}${at(site.place)}`;
}

/** Returns undefined unless a failed request may have been the last one to use the resource. */
export function findLeftover({ requests }: WatchedProcess, resource: Resource): Leftover | undefined {
  const { site, openedMicros, usedMicros, answeredMicros, awaitsReply, connection } = resource;
  if (awaitsReply === true || answeredMicros === usedMicros) return undefined;
  if (connection !== undefined && (!connection.isOpen || connection.hasEnded)) return undefined;
  // Only connections come from pools.
  const takenMicros = site.kind === 'socket' ? usedMicros : openedMicros;
  const failures = requests.failed
    .map(({ request, atMicros }) => ({ resource, request, endMicros: request.endedMicros ?? atMicros }))
    .filter(({ request, endMicros }) => request.receivedMicros <= takenMicros && usedMicros < endMicros + IDLE);
  return failures.find(({ endMicros }) => endMicros >= usedMicros) ?? failures.at(-1);
}

export function judgeLeftover(watched: WatchedProcess, leftover: Leftover): LeftoverVerdict {
  const { resource, request, endMicros } = leftover;
  const { open, closed } = findAlike(watched, resource);
  // A cache or a pool with a minimum keeps what other requests open, too.
  const keepsOthers = open.some(
    (other) =>
      other.openedMicros >= request.receivedMicros &&
      watched.clock.eventMicros - other.usedMicros >= IDLE &&
      findLeftover(watched, other) === undefined,
  );
  if (!keepsOthers && closed.some((other) => provesLoss(watched, other, leftover))) return 'lost';
  // Code that runs only after a failure has no other request to compare with. A singleton would have been used again.
  const isLeftLater = (other: Resource): boolean =>
    (findLeftover(watched, other)?.request.receivedMicros ?? 0) > endMicros;
  if (resource.site.kind !== 'socket' && closed.length === 0 && !keepsOthers && open.some(isLeftLater))
    return 'suspect';
  // A pool would have used this one, and a cache would have evicted it first.
  const successors = resource.site.kind === 'socket' ? [...open, ...closed] : closed;
  if (successors.some(({ openedMicros }) => openedMicros > endMicros + IDLE)) return 'suspect';
  const { flags } = (resource.stream ?? { flags: 'a' }) as { readonly flags?: unknown };
  return request.broken !== undefined && !String(flags).startsWith('a') ? 'suspect' : 'kept';
}

/** Returns the resources that have the same purpose. Any line may make a pool of SQL connections open one more. */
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

function provesLoss({ requests }: WatchedProcess, other: ClosedResource, leftover: Leftover): boolean {
  const { resource, request, endMicros } = leftover;
  const { site, openedMicros } = resource;
  // A pool has had to open one more, and has shrunk again. The failed request cannot still have been at work then.
  if (other.closing === 'when idle') return site.kind === 'socket' && other.openedMicros >= endMicros + WARNING_MICROS;
  if (other.closing !== 'with its request' || openedMicros < request.receivedMicros) return false;
  // A client also closes its one connection if a call fails.
  const hasFailed = requests.failed.some(
    ({ request: { receivedMicros, broken, status } }) =>
      receivedMicros === other.requestMicros && (broken !== undefined || status! >= 500),
  );
  if (hasFailed) return false;
  // An earlier one may have been the predecessor of a shared one, unless this code never keeps a file.
  if (other.openedMicros <= Math.max(endMicros, openedMicros))
    return site.kind === 'file' && site.closed.every(({ closing }) => closing === 'with its request');
  // A package starts the intervals of all its clients alike, also of a shared one.
  return site.kind !== 'interval' || isOwnCode(site);
}

function isOwnCode({ source }: Site): boolean {
  return source !== undefined && !source.file.includes('node_modules/');
}

/** `isLost` is false for a warning. */
export function describeLeftover(watched: WatchedProcess, leftover: Leftover, isLost: boolean): ProcessSuspicion {
  const { resource, request } = leftover;
  const { site, connection, target, usedMicros } = resource;
  const subject =
    connection === undefined
      ? `${site.kind}s${inFile(site.place)}`
      : `connections to ${watched.groupOf(connection.endpoints.peer)}`;
  // The line that has opened a connection of a pool has nothing to do with its loss.
  const isPooled = connection !== undefined && !(isOwnCode(site) && resource.openedMicros >= request.receivedMicros);
  const held = isPooled ? `a connection to ${target}` : describeResource(resource);
  const proof = isLost ? 'Other requests open their own, which get closed, so it is not kept for reuse. ' : '';
  const advice =
    connection === undefined && isOwnCode(site)
      ? ADVICE[site.kind]
      : `The code that has ${connection ? 'taken it must release or close' : 'opened it must close'} it after this failure too. If that is a library, try a later version`;
  return {
    subject: `${isLost ? 'leaks' : 'may leak'} ${subject}`,
    seen: `still holds ${held} from the request ${request.name}, which ${describeFailure(leftover)}. ${proof}${advice}`,
    about: aboutRequest(request.name),
    sinceMicros: usedMicros,
    isWarning: !isLost,
  };
}

function describeFailure({ resource, request: { broken, status, receivedMicros } }: Leftover): string {
  const end = broken === undefined ? `got status ${status}` : 'lost its connection';
  const failed = resource.calls?.findFailure(receivedMicros);
  return failed === undefined ? end : `${end}. Its call ${failed.kind} had ended with ${failed.outcome}`;
}
