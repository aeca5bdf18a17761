/** Describes a process's open connections, timers, files and workload steps, for reports about a hang or a leak. */
import type { Guest, Machine, Timeout } from '@barksim/processes';
import {
  formatDuration,
  MILLISECOND,
  SECOND,
  textAt,
  type Holding,
  type Micros,
  type NodeId,
  type SourcePlace,
} from '@barksim/sim-core';
import { IDLE, type Resource } from '../resources.ts';
import { watchedOf } from '../watched-process.ts';
import { findActivity } from './origins.ts';
import { placesOf } from './traced-call.ts';

const ORDER: readonly Holding['kind'][] = ['lost connection', 'timer', 'file', 'connection'];

/** One timer, connection or file. Items with the same noun and detail are listed together. */
interface Item {
  readonly kind: Holding['kind'];
  readonly noun: 'timer' | 'interval' | 'connection' | 'file';
  /** The text after the noun, such as ` to db (src/pool.ts:4)`. */
  readonly detail: string;
  readonly place?: SourcePlace | undefined;
  /** A status such as `idle for 70s`, or an empty string. */
  readonly state: string;
  /** The connection id. Only set for outgoing connections. */
  readonly id?: number;
}

export function listHoldings(
  { guests }: Machine,
  nowMicros: Micros,
  machineOf: (node: NodeId) => Machine | undefined,
): Holding[] {
  const isLost = ({ connection }: Resource, node: NodeId): boolean => {
    if (connection?.middlebox?.isSilent === true && !connection.isClosed) return true;
    if (connection?.isAtRest !== true) return false;
    const { peer, id, side } = connection.endpoints;
    return machineOf(peer)?.guests.some(({ tcp }) => tcp.hasOtherEnd(node, id, side)) !== true;
  };
  const items = guests.flatMap((guest) => [
    ...guest.timers.list().flatMap((timer) => describeTimer(guest, timer, nowMicros) ?? []),
    ...watchedOf(guest)
      .resources.list('file', 'socket', 'accepted socket')
      .map((resource) => describeResource(resource, nowMicros, isLost(resource, guest.nodeId))),
  ]);
  const groups = Map.groupBy(items, ({ kind, noun, detail }) => `${kind} ${noun}${detail}`);
  const held = [...groups.values()].map(describeGroup).sort((a, b) => ORDER.indexOf(a.kind) - ORDER.indexOf(b.kind));
  return [...held, ...guests.flatMap((guest) => describeOldestStep(guest) ?? [])];
}

/** Describes the line at which the oldest unfinished workload step is waiting, if there is one and it is known. */
function describeOldestStep(guest: Guest): Holding | undefined {
  const [step] = findActivity(guest)?.openSteps ?? [];
  const [place] = placesOf(step?.origins.findLast(({ pendingPromises }) => pendingPromises > 0)?.calls ?? []);
  return (
    place && { kind: 'task', place, text: `the step ${step!.title} is still waiting at ${place.file}:${place.line}` }
  );
}

function describeGroup(items: readonly Item[]): Holding {
  const { kind, noun, detail, place, state, id } = items[0]!;
  const isOne = items.length === 1;
  const count = isOne ? `${noun === 'interval' ? 'an' : 'a'} ${noun}` : `${items.length} ${noun}s`;
  return {
    kind,
    ...(place && { place }),
    ...(id !== undefined && { connections: items.map((item) => item.id!) }),
    text: `${count}${detail}${state === '' ? '' : `, ${isOne ? '' : 'the first '}${state}`}`,
  };
}

/** Describes a timer. Returns undefined for Node's internal intervals. */
function describeTimer(guest: Guest, timer: Timeout, nowMicros: Micros): Item | undefined {
  const { isInterval, delayMicros, deadline } = timer;
  const resource = watchedOf(guest).resources.findInterval(timer);
  const place = findActivity(guest)?.timerPlaces.get(timer) ?? (isInterval ? resource?.site.source : undefined);
  if (isInterval) {
    const detail = textAt(` of ${formatDuration(delayMicros)}`, place);
    return resource && { kind: 'timer', noun: 'interval', detail, place, state: '' };
  }
  const detail = place === undefined ? ' set by Node.js or a package' : textAt('', place);
  const state = `due in ${roughly(Math.max(0, deadline!.wantedMicros - nowMicros))}`;
  return { kind: 'timer', noun: 'timer', detail, place, state };
}

function describeResource(
  { site, target, usedMicros, connection }: Resource,
  nowMicros: Micros,
  isLost: boolean,
): Item {
  const state = nowMicros - usedMicros < IDLE ? '' : `idle for ${roughly(nowMicros - usedMicros)}`;
  if (site.kind === 'file')
    return { kind: 'file', noun: 'file', detail: textAt(` ${target}`, site.source), place: site.source, state };
  // For an accepted connection, the source line would just be the `listen` call.
  const place = site.kind === 'socket' ? site.source : undefined;
  const peer = textAt(` ${site.kind === 'socket' ? 'to' : 'from'} ${target}`, place);
  const detail = isLost ? `${peer} whose other end is gone` : peer;
  return {
    kind: isLost ? 'lost connection' : 'connection',
    noun: 'connection',
    detail,
    place,
    state,
    ...(site.kind === 'socket' && { id: connection!.endpoints.id }),
  };
}

function roughly(micros: Micros): string {
  const unit = micros < SECOND ? MILLISECOND : SECOND;
  return formatDuration(Math.max(1, Math.round(micros / unit)) * unit);
}
