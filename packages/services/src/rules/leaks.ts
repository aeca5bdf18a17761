/**
 * The rule `process/no-leak`. A number alone shows no leak, because pools and caches hold idle resources too. Each
 * function here looks for evidence that the program has forgotten one. Evidence from the pattern of use only warns. A
 * resource that is held for a client which has left, or that a failed request has lost, is a violation.
 */
import { formatMicros, type Micros } from '@barksim/sim-core';
import { aboutRequest } from '@barksim/wire';
import { at, inFile } from '../watch/places.ts';
import { IDLE, type Resource, type Site } from '../watch/resources.ts';
import type { WatchedProcess } from '../watch/watched-process.ts';
import { ADVICE, describeLeftover, describeResource, findLeftover, judgeLeftover } from './left-by-failures.ts';
import { WARNING_MICROS, type ProcessSuspicion, type Surroundings } from './suspicion.ts';
import { findGrowingQueues } from './write-queues.ts';

/** The number of steps that show growth. Intervals and different files need more, because each may belong to a key. */
const GROWTH_STEPS = 5;
const GROWTH_STEPS_WITH_KEYS = 8;
/** Growth has leveled off if it has ended within this share of all traffic. */
const LEVELED_SHARE = 0.7;

type Evidence = Pick<ProcessSuspicion, 'seen' | 'sinceMicros'>;

export function findLeaks(watched: WatchedProcess, surroundings: Surroundings): ProcessSuspicion[] {
  const sites = watched.resources.sites.filter((site) => site.kind !== 'accepted socket' && mayLeak(watched, site));
  const sessions = findSessions(watched);
  return [
    ...sites.flatMap((site) => {
      site.requireStack();
      const spare = findSpare(watched, site, sessions);
      if (spare.length === 0) return [];
      const left = findLeftByFailures(watched, spare, surroundings.isProbing);
      if (left.length > 0) return left;
      const found = findOrphans(watched, spare) ?? findGrowth(watched, spare);
      const subject = `may leak ${site.kind}s${inFile(site.place)}`;
      return found === undefined ? [] : { ...found, subject, isWarning: true };
    }),
    ...findLostWrites(watched),
    ...findDeadSockets(watched, surroundings),
    ...findGrowingQueues(watched),
  ];
}

/** Whether some of the site's resources could be evidence, whichever lines have opened them. */
function mayLeak(watched: WatchedProcess, { open }: Site): boolean {
  return (
    open.size >= GROWTH_STEPS || [...open].some((each) => isOrphan(each) || findLeftover(watched, each) !== undefined)
  );
}

/** Whether an interval has outlived the connection that it was started for. */
function isOrphan({ site, owner }: Resource): boolean {
  return site.kind === 'interval' && owner?.closedMicros !== undefined && owner.hasAnswered !== true;
}

/** Returns the start of each request in progress, and of each connection of a client that is not plain HTTP. */
function findSessions({ requests, resources }: WatchedProcess): Micros[] {
  const { open } = requests;
  const isSession = (socket: Resource): boolean =>
    socket.isWebSocket === true ||
    (socket.hasAnswered !== true && !open.some(({ connection }) => connection === socket));
  const sockets = resources.list('accepted socket').filter(isSession);
  return [...open.map(({ receivedMicros }) => receivedMicros), ...sockets.map(({ openedMicros }) => openedMicros)];
}

/** Returns the idle resources of a site that no session and no timeout accounts for, oldest first. */
function findSpare(watched: WatchedProcess, { open }: Site, sessions: readonly Micros[]): Resource[] {
  const idle = [...open].filter(
    ({ usedMicros, openedMicros, awaitsReply }) =>
      watched.clock.eventMicros - usedMicros >= IDLE &&
      awaitsReply !== true &&
      !sessions.some((start) => start <= openedMicros && openedMicros < start + IDLE),
  );
  // After a slow call, a session opens its resource later.
  const olderSessions = sessions.filter((start) => start <= (idle.at(-1)?.openedMicros ?? -1));
  const isExpiring = idle.length > 0 && hasLongTimeout(watched, idle[0]!);
  return isExpiring || idle.length <= olderSessions.length ? [] : idle;
}

/** Whether the process has set a timeout for this resource that a warning does not wait for. */
function hasLongTimeout({ guest }: WatchedProcess, { openedMicros, usedMicros }: Resource): boolean {
  return guest.timers.list().some(({ isInterval, delayMicros, setAtMicros = 0 }) => {
    const isNear = setAtMicros > openedMicros - IDLE && setAtMicros < usedMicros + IDLE;
    return !isInterval && isNear && delayMicros >= WARNING_MICROS;
  });
}

/** Returns nothing if no failed request has left one, or if nothing speaks against a pool or a cache. */
function findLeftByFailures(
  watched: WatchedProcess,
  spare: readonly Resource[],
  isProbing: boolean,
): ProcessSuspicion[] {
  // A story tells the last failure, so the message names that one.
  const latest = spare.toSorted((left, right) => right.usedMicros - left.usedMicros);
  return latest.flatMap((resource) => {
    const leftover = findLeftover(watched, resource);
    if (leftover === undefined || hasLongTimeout(watched, resource)) return [];
    const verdict = judgeLeftover(watched, leftover);
    const found = describeLeftover(watched, leftover, verdict === 'lost');
    if (verdict !== 'lost' && isProbing)
      return { ...found, subject: 'has what a failed request has left', isUndecided: true };
    return verdict === 'kept' ? [] : found;
  });
}

/** Finds intervals that outlive their connections, while later connections get new ones. */
function findOrphans({ resources }: WatchedProcess, spare: readonly Resource[]): Evidence | undefined {
  const oldest = spare.find(isOrphan);
  if (oldest === undefined) return undefined;
  const sinceMicros = oldest.owner!.closedMicros!;
  const { open } = oldest.site;
  const successors = [...open].filter(({ owner }) => owner !== undefined && owner.openedMicros >= sinceMicros);
  const connections = resources.list(oldest.owner!.site.kind).length;
  if (new Set(successors.map(({ owner }) => owner)).size < 2 || open.size <= connections) return undefined;
  const seen = `starts ${describeResource(oldest)} for each connection, and ${open.size} of them still run. ${ADVICE.interval}`;
  return { seen, sinceMicros };
}

/** Finds a site that opens more and more as traffic arrives, and never comes back to them. */
function findGrowth({ resources, requests }: WatchedProcess, spare: readonly Resource[]): Evidence | undefined {
  const [oldest, { site }] = [spare[0]!, spare[0]!];
  const newest = [...site.open].at(-1)!;
  const isOneTarget = site.kind !== 'interval' && spare.every(({ target }) => target === oldest.target);
  // A cache that evicts has a limit.
  const evicts = site.closed.length > 0 && site.closed.every(({ openedMicros }) => openedMicros < oldest.openedMicros);
  if (site.isReused || (site.kind === 'file' && evicts)) return undefined;
  if (countSteps(spare) < (isOneTarget ? GROWTH_STEPS : GROWTH_STEPS_WITH_KEYS)) return undefined;
  const isStartup = newest.openedMicros - oldest.openedMicros < IDLE && requests.lastReceivedMicros < 0;
  const hasLeveledOff = newest.inputsBefore < LEVELED_SHARE * (resources.inputCount - site.inputCount);
  if (isStartup || hasLeveledOff) return undefined;
  const seen = `holds ${describeResource(oldest)} and ${site.open.size - 1} more like it, and their number grows with the traffic. ${ADVICE[site.kind]}`;
  return { seen, sinceMicros: oldest.usedMicros };
}

/** Counts how often new traffic has opened one more while the one before lay idle. A pool would have used that one. */
function countSteps(resources: readonly Resource[]): number {
  let [steps, before] = [1, resources[0]!];
  for (const each of resources) {
    if (each.openedMicros <= before.usedMicros || each.inputsBefore === before.inputsBefore) continue;
    steps += 1;
    before = each;
  }
  return steps;
}

/** Finds streams whose timer or subscription outlives their client. */
function findLostWrites({ requests, clock }: WatchedProcess): ProcessSuspicion[] {
  return [...requests.unfinished].flatMap(({ name, route, place, broken, lostWrites, writtenMicros }) => {
    if (broken === undefined || lostWrites < 2) return [];
    const hasStopped = clock.eventMicros - writtenMicros > writtenMicros - broken.atMicros;
    if (hasStopped) return [];
    const seen =
      `still writes to the response to ${name}${at(place)}, ${formatMicros(writtenMicros - broken.atMicros)} after its client has left. ` +
      "Clear its timer or remove its listener in response.on('close')";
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
    // TCP ends a connection that has something to send.
    const hasVanished = isWebSocket === true && connection!.isAtRest && isLost(connection!);
    if ((hasPeerEnded !== true && !hasVanished) || clock.eventMicros - sinceMicros < IDLE) return [];
    const seen = hasVanished
      ? `keeps ${describeResource(socket)} forever: the client has vanished without closing its WebSocket. ` +
        'Send a ping every 30 s and terminate the clients that do not answer, or call socket.setKeepAlive(true, 30_000)'
      : `still holds ${describeResource(socket)}, which the client has closed. ${ADVICE['accepted socket']}`;
    const subject = hasVanished
      ? 'keeps the WebSocket of a vanished client'
      : 'keeps a connection that its client has closed';
    return { subject, seen, sinceMicros };
  });
}
