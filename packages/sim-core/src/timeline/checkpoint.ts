/**
 * A checkpoint is the simulation's complete state, as plain data. It can be loaded any number of times, each time into
 * a new `World` built from the same scenario, seed and plan.
 *
 * All copying happens here. A `save` method may return live objects, and a `load` method may keep its argument.
 */
import type { SimNode } from '../engine/node/sim-node.ts';
import type { World } from '../engine/world.ts';

export type Checkpoint = ReturnType<typeof saveWorld>;

export function saveWorld(world: World) {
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
    results: world.results.save(),
    observer: world.observer?.save(),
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
  world.results.load(saved.results);
  world.observer?.load(saved.observer);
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
