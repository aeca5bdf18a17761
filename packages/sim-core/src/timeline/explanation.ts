/** Explains an event: what caused it, and which earlier events wrote the state that its handler read. */
import type { SimNode } from '../engine/node/sim-node.ts';
import type { World } from '../engine/world.ts';
import { digest } from '../fingerprint/digest.ts';
import type { NodeId } from '../values/ids.ts';
import { AccessTracker } from './access-tracker.ts';
import { CauseFinder, type Cause } from './causes.ts';
import { shownState } from './inspection.ts';
import { lookUp, type StatePath } from './state-path.ts';
import { StateWatcher } from './state-watcher.ts';
import type { Timeline } from './timeline.ts';

export interface Explanation {
  /** The event that sent the message, set the timer or started the sync, if any. Unknown for corrupted messages. */
  readonly cause: Cause | undefined;
  /**
   * The values that the handler read, grouped by the event that last changed them, newest first. Undefined for runs
   * without checkpoints.
   */
  readonly reads: readonly StateWrite[] | undefined;
}

export interface StateWrite {
  /** Index of the writing event, or 0 if the values haven't changed since the start or in the last 100,000 events. */
  readonly index: number;
  readonly paths: readonly StatePath[];
}

export function explainEvent(timeline: Timeline, index: number): Explanation {
  return { cause: findCause(timeline, index), reads: findReads(timeline, index) };
}

/** How many events to search back for writes to the state that a handler read. */
const READS_SEARCH = 100_000;

/** How many events to search back at first. The window grows if nothing is found. */
const FIRST_SEARCH = 1_000;

/** Returns an event's cause, or undefined if there is no known cause. */
export function findCause(timeline: Timeline, index: number): Cause | undefined {
  if (index === 0) return undefined;
  if (!timeline.hasCheckpoints) return timeline.eventAt(index).cause;
  for (let span = FIRST_SEARCH; ; span *= 8) {
    const start = Math.max(0, index - span);
    const found = findCauseAfter(timeline, start, index);
    if (found !== undefined || start === 0) return found;
  }
}

/** Looks for the cause of event `index`, going back as far as the checkpoint at or before event `start`. */
function findCauseAfter(timeline: Timeline, start: number, index: number): Cause | undefined {
  let cause: Cause | undefined;
  const world = timeline.worldAt(start, (listened) => {
    const finder = new CauseFinder(listened);
    return (line) => {
      if (line.i === index) cause ??= finder.causeOf(line);
      finder.add(line);
    };
  });
  timeline.advance(world, index);
  world.dispose();
  return cause;
}

/**
 * Finds the state that an event read, and the events that wrote it. Returns undefined if the timeline has no
 * checkpoints, because the search would be too slow.
 */
function findReads(timeline: Timeline, index: number): StateWrite[] | undefined {
  if (!timeline.hasCheckpoints) return undefined;
  if (index === 0) return [];
  const world = timeline.worldAt(index - 1);
  const tracker = new AccessTracker(world);
  world.runThroughImmer(tracker);
  timeline.advance(world, index);
  const { node } = world.queue;
  world.dispose();
  const paths = tracker.take().reads;
  return groupByWriter(paths, findLastWrites(timeline, node, paths, index - 1, index - READS_SEARCH));
}

/** Groups paths by the event that last changed them, newest first. `writers[i]` is the event for `paths[i]`. */
export function groupByWriter(paths: readonly StatePath[], writers: readonly number[]): StateWrite[] {
  const events = [...new Set(writers)].sort((a, b) => b - a);
  return events.map((index) => ({ index, paths: paths.filter((_, at) => writers[at] === index) }));
}

/**
 * Replays event `index` and returns the state paths that the checks read on their way to the violation. It can't see
 * reads through a reference that a check saved during an earlier event. Requires checkpoints.
 */
export function findCheckedValues(timeline: Timeline, index: number): Map<NodeId, StatePath[]> {
  const world = timeline.checkedWorldAt(index - 1);
  const watchers = new Map<NodeId, StateWatcher>();
  const { view } = world;
  const stateOf = view.stateOf.bind(view);
  view.stateOf = (node) => {
    // The first violation is the one to explain.
    if (world.results.findings.firstViolation !== null) return stateOf(node);
    return watchers.getOrInsertComputed(node, () => new StateWatcher(stateOf(node))).state;
  };
  try {
    timeline.advance(world, index);
    if (index === timeline.totalEvents) world.finish();
  } catch {
    // A check may throw when given a Proxy, as `structuredClone` does. Keep whatever it read before that.
  } finally {
    world.dispose();
  }
  return new Map([...watchers].map(([node, watcher]) => [node, watcher.stop()]));
}

/**
 * Returns the index of the most recent event, up to `last`, that changed a path in a node's state. Returns 0 if the
 * value hasn't changed since the start of the run.
 */
export function findLastWrite(timeline: Timeline, node: NodeId, path: StatePath, last: number): number {
  return findLastWrites(timeline, node, [path], last)[0] as number;
}

/** Returns the index of the first event after `event` that changes the value at a path. Undefined if none does. */
export function findNextWrite(timeline: Timeline, node: NodeId, path: StatePath, event: number): number | undefined {
  const world = timeline.worldAt(event);
  const [before] = digestsOf(world, node, [path]);
  try {
    while (world.eventCount < timeline.totalEvents) {
      timeline.advance(world, world.eventCount + 1);
      if (digestsOf(world, node, [path])[0] !== before) return world.eventCount;
    }
    return undefined;
  } finally {
    world.dispose();
  }
}

/**
 * Like `findLastWrite`, for several paths. Gives up once it has searched back past event `oldest`, and returns 0 for
 * any path whose write it hasn't found.
 */
function findLastWrites(
  timeline: Timeline,
  node: NodeId,
  paths: readonly StatePath[],
  last: number,
  oldest = 0,
): number[] {
  const writes = paths.map(() => 0);
  let end = last;
  // Search backward in growing steps, because each checkpoint takes time to load.
  for (let span = 0; end > Math.max(0, oldest) && writes.includes(0); span = 2 * span + FIRST_SEARCH) {
    const start = timeline.checkpointBefore(Math.max(1, end - span));
    const missing = [...paths.keys()].filter((position) => writes[position] === 0);
    const missingPaths = missing.map((position) => paths[position] as StatePath);
    for (const [at, write] of findWritesBetween(timeline, node, missingPaths, start, end).entries()) {
      writes[missing[at] as number] = write;
    }
    end = start;
  }
  return writes;
}

/** For each path, returns the last event after `start` and up to `end` that changed its value, or 0. */
function findWritesBetween(
  timeline: Timeline,
  node: NodeId,
  paths: readonly StatePath[],
  start: number,
  end: number,
): number[] {
  const writes = paths.map(() => 0);
  const world = timeline.worldAt(start);
  let before = digestsOf(world, node, paths);
  timeline.advance(world, end, () => {
    // Events without a node, such as faults, can restart nodes.
    if (world.queue.node !== node && world.queue.node >= 0) return;
    const after = digestsOf(world, node, paths);
    for (const position of paths.keys()) {
      if (after[position] !== before[position]) writes[position] = world.eventCount;
    }
    before = after;
  });
  world.dispose();
  return writes;
}

/** Returns the digest of the value at each path, or undefined where the path doesn't exist. */
function digestsOf({ nodes }: World, node: NodeId, paths: readonly StatePath[]): (number | undefined)[] {
  const state = shownState(nodes[node] as SimNode);
  return paths.map((path) => {
    const found = lookUp(state, path);
    return found.found ? digest(found.value) : undefined;
  });
}
