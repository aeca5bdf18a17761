/** Re-executes a run's events and checks that they match the first execution. */
import { visit } from '../engine/handlers/state-parts.ts';
import type { World } from '../engine/world.ts';
import { tryDigest } from '../fingerprint/digest.ts';
import type { ReportedViolation, Violation } from '../properties/observer.ts';
import { execute, NO_EXCEPTION } from '../run/run-seed.ts';
import type { Micros } from '../values/time.ts';

/** Thrown when re-executing an event produces a different result, which means that the run is nondeterministic. */
export class DivergenceError extends Error {
  override readonly name = 'DivergenceError';
}

const IDENTITY_RULE = 'barksim copies node state to repeat a run, which can split a shared object into two';

/**
 * When a replay diverges, we look for a likely cause: a mutated object that appears twice in a node's state. This
 * limits how many events are searched, because the state is scanned after each one.
 */
const MAX_SEARCHED_EVENTS = 10_000;

interface FirstExecution {
  readonly untilMicros: Micros;
  readonly hashes: readonly number[];
  /** The violation that ended the run, or null if the run reached its end time. */
  readonly ending: Violation | null;
  readonly violation: ReportedViolation | undefined;
}

export class Repetition {
  readonly #first: FirstExecution;
  readonly #createWorld: () => World;
  readonly #totalEvents: number;
  /** The digest of each node's final state. Empty for runs without checkpoints. */
  readonly #lastStates: readonly number[];

  /** `world` must have just finished the original run, which later executions are compared with. */
  constructor(world: World, first: FirstExecution, createWorld: () => World) {
    this.#createWorld = createWorld;
    this.#first = first;
    this.#totalEvents = world.eventCount;
    this.#lastStates = world.canCheckpoint ? world.nodes.map(({ state }) => tryDigest(state)) : [];
  }

  /** Executes the next event and verifies its hash. Returns false at the end of the run. */
  step(world: World): boolean {
    const { untilMicros, hashes } = this.#first;
    const hasStepped = world.step(untilMicros);
    const index = hasStepped ? world.eventCount : world.eventCount + 1;
    if (hashes.at(index) !== (hasStepped ? hashOf(world) : undefined)) throw this.#explain(`event ${index}`, world);
    this.repeatViolation(world);
    return hasStepped;
  }

  /**
   * Checks that the final states match the first execution, since event hashes don't cover state. Skips a node whose
   * handler threw, because Immer discards that handler's changes.
   */
  compareLastStates(world: World): void {
    const { nodes, queue } = world;
    const hasThrown = this.#first.violation?.property === NO_EXCEPTION;
    const differing = nodes.find(
      ({ id, state }) =>
        id in this.#lastStates && !(hasThrown && id === queue.node) && tryDigest(state) !== this.#lastStates[id],
    );
    if (differing !== undefined) throw this.#explain(`the state of ${differing.name}`, world);
  }

  #explain(differing: string, { canCheckpoint, eventCount }: World): DivergenceError {
    const events = Math.min(eventCount, MAX_SEARCHED_EVENTS);
    const shared = canCheckpoint ? findSharedChange(this.#createWorld(), events) : undefined;
    const advice =
      shared === undefined
        ? 'Look for a module-level variable that a handler changes, an object that nodes share, or objects compared ' +
          'with ===. `barksim fuzz --verify` narrows it down'
        : `${shared}. ${IDENTITY_RULE}. Store it once, and refer to it by index or id elsewhere`;
    return new DivergenceError(`${differing} differs when the run is repeated. ${advice}`);
  }

  /** Records the original violation once a re-execution reaches the last event, because re-executions skip checks. */
  repeatViolation(world: World): void {
    const { ending } = this.#first;
    if (ending === null || world.eventCount < this.#totalEvents) return;
    const { property, expected, seen, nodes, eventIndex, atMicros, evidence } = ending;
    const events = { at: { eventIndex, atMicros }, ...(evidence !== undefined && { evidence }) };
    world.results.findings.violation(property, expected, seen, nodes, events);
  }
}

/** Runs a fresh world and describes the first change to an object that appears twice in a node's state. */
function findSharedChange(world: World, maxEvents: number): string | undefined {
  let found: string | undefined;
  execute(world, () => {
    world.bootAll();
    const shared = world.nodes.map(({ state }) => listSharedParts(state));
    while (found === undefined && world.eventCount < maxEvents && world.step(Infinity)) {
      const node = world.nodes[world.queue.node];
      if (node === undefined) continue;
      const changed = shared[node.id]!.find(({ part, before }) => tryDigest(part) !== before);
      found = changed && `In event ${world.eventCount}, ${node.name} changes an object that is both ${changed.paths}`;
      shared[node.id] = listSharedParts(node.state);
    }
  });
  world.dispose();
  return found;
}

function listSharedParts(state: unknown): { part: object; before: number; paths: string }[] {
  const shared: ReturnType<typeof listSharedParts> = [];
  visit(
    state,
    () => true,
    (part, path, first) => shared.push({ part, before: tryDigest(part), paths: `state.${first} and state.${path}` }),
  );
  return shared;
}

/** Returns a hash of all events so far. */
export function hashOf({ fingerprint }: World): number {
  return fingerprint.save()[1];
}
