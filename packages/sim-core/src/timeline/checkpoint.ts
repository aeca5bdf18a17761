/**
 * A checkpoint is the simulation's complete state, as plain data. It can be loaded any number of times, each time into
 * a new `World` built from the same scenario, seed and plan.
 */
import type { ExchangeState } from '../engine/exchanges.ts';
import type { FaultSave } from '../engine/faults/fault-controller.ts';
import type { HistorySave } from '../history/history.ts';
import type { InterventionSave } from '../interventions/intervention-controller.ts';
import type { LivenessSave } from '../properties/liveness.ts';
import type { QueueEntry } from '../events/event-queue.ts';
import type { OvertimeState } from '../engine/overtime.ts';
import type { NodeSave, SimNode } from '../engine/node/sim-node.ts';
import type { World } from '../engine/world.ts';
import type { NetworkSave } from '../network/network.ts';
import type { Violation } from '../properties/observer.ts';
import type { StreamsSave } from '../random/seeded-streams.ts';
import type { Micros } from '../values/time.ts';

export interface Checkpoint {
  readonly eventCount: number;
  readonly nowMicros: Micros;
  readonly lastRunawayCheckMicros: Micros;
  readonly queue: { sequence: number; entries: readonly QueueEntry[] };
  readonly nodes: readonly NodeSave[];
  readonly streams: StreamsSave;
  readonly network: NetworkSave;
  readonly faults: FaultSave;
  readonly history: HistorySave;
  readonly fingerprint: readonly [number, number];
  readonly coverage: readonly (readonly [string, number])[];
  readonly inconclusive: readonly string[];
  readonly firstViolation: Violation | null;
  readonly observer: unknown;
  readonly overtime: OvertimeState;
  readonly exchanges: ExchangeState;
  readonly nextWatchedEvent: number;
  readonly liveness: LivenessSave | undefined;
  readonly interventions: InterventionSave | undefined;
}

export function saveWorld(world: World): Checkpoint {
  // Cloning everything in one call preserves shared references, and leaves nothing shared with the live world.
  return clone({
    eventCount: world.eventCount,
    nowMicros: world.nowMicros,
    lastRunawayCheckMicros: world.lastRunawayCheckMicros,
    queue: world.queue.save(),
    nodes: world.nodes.map((node) => node.save()),
    streams: world.streams.save(),
    network: world.network.save(),
    faults: world.faults.save(),
    history: world.history.save(),
    fingerprint: world.fingerprint.save(),
    coverage: [...world.coverage],
    inconclusive: world.inconclusive,
    firstViolation: world.firstViolation,
    observer: world.saveObserver(),
    overtime: world.overtime.state,
    exchanges: world.exchanges.state,
    nextWatchedEvent: world.nextWatchedEvent,
    liveness: world.liveness?.save(),
    interventions: world.interventions?.save(),
  });
}

/** Loads a checkpoint into a new `World` with the same scenario, seed and plan. Call this before any node boots. */
export function loadWorld(world: World, checkpoint: Checkpoint): void {
  const saved = clone(world.observer === null ? { ...checkpoint, observer: undefined } : checkpoint);
  world.eventCount = saved.eventCount;
  world.nowMicros = saved.nowMicros;
  world.lastRunawayCheckMicros = saved.lastRunawayCheckMicros;
  world.queue.load(saved.queue);
  for (const [id, node] of saved.nodes.entries()) (world.nodes[id] as SimNode).load(node);
  world.streams.load(saved.streams);
  // Load the faults before the network, which expects them to be applied to its links.
  world.faults.load(saved.faults);
  world.network.load(saved.network);
  world.history.load(saved.history);
  world.fingerprint.load(saved.fingerprint);
  world.coverage.clear();
  for (const [name, count] of saved.coverage) world.coverage.set(name, count);
  world.inconclusive.splice(0, world.inconclusive.length, ...saved.inconclusive);
  world.firstViolation = saved.firstViolation;
  world.loadObserver(saved.observer);
  world.overtime.load(saved.overtime);
  world.exchanges.state = saved.exchanges;
  world.nextWatchedEvent = saved.nextWatchedEvent;
  if (saved.liveness !== undefined) world.liveness?.load(saved.liveness);
  if (saved.interventions !== undefined) world.interventions?.load(saved.interventions);
}

function clone<T>(value: T): T {
  const copy = structuredClone(value);
  restoreNullPrototypes(value, copy, new Set());
  return copy;
}

/** `structuredClone` turns `Object.create(null)` into an ordinary object, which inherits keys such as `constructor`. */
function restoreNullPrototypes(original: any, copy: any, visited: Set<object>): void {
  if (typeof copy !== 'object' || copy === null || ArrayBuffer.isView(copy) || visited.has(copy)) return;
  visited.add(copy);
  if (Object.getPrototypeOf(original) === null) Object.setPrototypeOf(copy, null);
  if (Array.isArray(copy)) copy.forEach((item, at) => restoreNullPrototypes(original[at], item, visited));
  else if (Symbol.iterator in copy) restoreNullPrototypes([...original], [...copy], visited);
  else for (const key in copy) restoreNullPrototypes(original[key], copy[key], visited);
}
