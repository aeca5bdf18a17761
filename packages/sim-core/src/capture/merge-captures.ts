/** Merges the captures from all nodes into a single event sequence in virtual time. */
import type { Fault } from '../faults/fault.ts';
import type { NodeId } from '../values/ids.ts';
import { SECOND, type Micros } from '../values/time.ts';
import type { EventCause, HostCall, NodeInput, CapturedBoot, Schedule, ScheduledEvent, Tag } from './capture.ts';

/** Minimum virtual time between replayed events, so that a disk sync or a `kill` fault fits in between. */
const MIN_GAP_MICROS = 4;

export interface MergedCapture {
  readonly schedule: Schedule;
  readonly inputs: readonly NodeInput[];
  /** A `kill` fault for each process that stopped before the recording ended. */
  readonly faults: readonly Fault[];
  readonly untilMicros: Micros;
  /** Number of events omitted because their causes are missing from the capture. */
  readonly omittedCount: number;
}

interface CapturedEvent {
  readonly node: NodeId;
  readonly timeOfDay: Micros;
  readonly monotonic: Micros;
  readonly wall: Micros;
  readonly cause: EventCause;
  readonly calls: HostCall<Tag>[];
  isCut: boolean;
  atMicros: Micros;
}

/** Builds a replayable schedule. `boots` lists each node's captures in boot order. */
export function mergeCaptures(boots: readonly (readonly CapturedBoot[])[]): MergedCapture {
  const captured = boots.map(eventsOfNode);
  const ordered = orderEvents(captured);
  const untilMicros = ordered.at(-1)?.atMicros ?? 0;
  const effects = new Map<string, Micros>();
  const inputs: NodeInput[] = [];
  for (const { node, cause, atMicros } of ordered) {
    if (cause[0] === 'tag') effects.set(`${cause[1]} ${cause[2]}`, atMicros);
    if (cause[0] === 'input') inputs.push({ node: boots[node]![0]!.header.node, atMicros, timer: cause[1] });
  }
  const byNode = boots.map((_, id) => ordered.filter(({ node }) => node === id));
  return {
    schedule: byNode.map((events) => events.map((event) => scheduled(event, effects))),
    inputs,
    faults: byNode.flatMap((events) => killsOf(events, untilMicros)).sort((left, right) => left.at - right.at),
    untilMicros,
    omittedCount: captured.flat().length - ordered.length,
  };
}

function eventsOfNode(boots: readonly CapturedBoot[], node: NodeId): CapturedEvent[] {
  const events: CapturedEvent[] = [];
  for (const [position, { entries }] of boots.entries()) {
    for (const entry of entries) {
      if (entry[0] === 'event') {
        const [, timeOfDay, monotonic, wall, cause] = entry;
        events.push({ node, timeOfDay, monotonic, wall, cause, calls: [], isCut: true, atMicros: 0 });
      } else if (entry[0] === 'end') events.at(-1)!.isCut = false;
      else events.at(-1)!.calls.push(entry);
    }
    // A write is logged before it happens, so the process may have died in between. File writes are assumed to finish.
    const last = entries.at(-1);
    const endsWithWrite = last?.[0] === 'write' && last[1] !== 'file';
    const nextDiskPosition = boots[position + 1]?.header.diskPosition;
    if (endsWithWrite && last[2] === nextDiskPosition) events.at(-1)!.calls.pop();
  }
  return events;
}

/** Sorts events by time of day, keeping each one after its cause, and assigns their virtual times. */
function orderEvents(captured: readonly (readonly CapturedEvent[])[]): CapturedEvent[] {
  const ordered: CapturedEvent[] = [];
  const positions = captured.map(() => 0);
  const tags = new Set<string>();
  const add = (event: CapturedEvent): void => {
    ordered.push(event);
    positions[event.node]! += 1;
    for (const [, , , tag] of event.calls) if (tag !== undefined) tags.add(`${event.node} ${tag}`);
  };
  // Simulated nodes boot at time 0.
  for (const [boot] of captured) add(boot!);
  const start = Math.min(...ordered.map(({ timeOfDay }) => timeOfDay));
  for (;;) {
    let next: CapturedEvent | undefined;
    for (const [node, events] of captured.entries()) {
      const event = events[positions[node]!];
      if (event === undefined || event.timeOfDay >= (next?.timeOfDay ?? Infinity)) continue;
      if (event.cause[0] !== 'tag' || tags.has(`${event.cause[1]} ${event.cause[2]}`)) next = event;
    }
    if (next === undefined) return ordered;
    next.atMicros = Math.max(next.timeOfDay - start, ordered.at(-1)!.atMicros + MIN_GAP_MICROS);
    add(next);
  }
}

function scheduled(event: CapturedEvent, effects: ReadonlyMap<string, Micros>): ScheduledEvent {
  const { node, atMicros, monotonic, wall, isCut } = event;
  const calls = event.calls.map(([kind, subject, value, tag]): HostCall<Micros> => {
    const effect = effects.get(`${node} ${tag}`);
    return effect === undefined ? [kind, subject, value] : [kind, subject, value, effect];
  });
  return { atMicros, monotonic, wall, calls, ...(isCut && { isCut }) };
}

function killsOf(events: readonly CapturedEvent[], untilMicros: Micros): Fault[] {
  return events.flatMap(({ node, atMicros, isCut }, position): Fault[] => {
    const kill = { kind: 'kill', nodes: [node], writesBack: true, at: atMicros + 1 } as const;
    const next = events[position + 1];
    if (next !== undefined) return next.cause[0] === 'boot' ? [{ ...kill, until: next.atMicros }] : [];
    // A capture can't distinguish a dead process from a silent one, so treat a long silence as a kill.
    return isCut || untilMicros - atMicros > SECOND ? [kill] : [];
  });
}
