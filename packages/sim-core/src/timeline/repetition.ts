/** Executes events of a run again, and checks that they are the same as in its first execution. */
import { visit } from '../engine/handlers/state-parts.ts';
import type { World } from '../engine/world.ts';
import { digest } from '../fingerprint/digest.ts';
import type { ReportedViolation, Violation } from '../properties/observer.ts';
import { execute, NO_EXCEPTION } from '../run/run-seed.ts';
import type { Micros } from '../values/time.ts';

/** The run is nondeterministic: executing an event again gave another result. */
export class DivergenceError extends Error {
  override readonly name = 'DivergenceError';
}

const IDENTITY_RULE =
  'barksim repeats a run with copies of the states, so a state must not have one object in two places';

/** Limits the search for a shared object, which reads a whole state after every event. */
const MAX_SEARCHED_EVENTS = 10_000;

interface FirstExecution {
  readonly untilMicros: Micros;
  readonly hashes: readonly number[];
  /** The violation that ended the run, or null if the run ended at its time. */
  readonly ending: Violation | null;
  readonly violation: ReportedViolation | undefined;
}

export class Repetition {
  readonly #first: FirstExecution;
  readonly #createWorld: () => World;
  readonly #totalEvents: number;
  /** The digests of the states after the last event. Only for runs with checkpoints. */
  readonly #lastStates: readonly number[];

  /** `world` has just finished the first execution. */
  constructor(world: World, first: FirstExecution, createWorld: () => World) {
    this.#createWorld = createWorld;
    this.#first = first;
    this.#totalEvents = world.eventCount;
    this.#lastStates = world.canCheckpoint ? world.nodes.map(({ state }) => digestOfState(state)) : [];
  }

  /** Executes the next event, and compares its hash. Returns false at the end of the run. */
  step(world: World): boolean {
    const { untilMicros, hashes } = this.#first;
    const hasStepped = world.step(untilMicros);
    const index = hasStepped ? world.eventCount : world.eventCount + 1;
    if (hashes.at(index) !== (hasStepped ? hashOf(world) : undefined)) throw this.#explain(`event ${index}`, world);
    this.repeatViolation(world);
    return hasStepped;
  }

  /**
   * The hashes of events cover no states. Immer discards the changes of a handler that throws, so its node is left out.
   */
  compareLastStates(world: World): void {
    const { nodes, queue } = world;
    const hasThrown = this.#first.violation?.property === NO_EXCEPTION;
    const differing = nodes.find(
      ({ id, state }) =>
        id in this.#lastStates && !(hasThrown && id === queue.node) && digestOfState(state) !== this.#lastStates[id],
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
        : `${shared}. ${IDENTITY_RULE}. Keep it in one place, and its index or id in the other`;
    return new DivergenceError(`${differing} differs when the run is repeated. ${advice}`);
  }

  /** Reports the violation after the last event of the run. */
  repeatViolation(world: World): void {
    const { ending } = this.#first;
    if (ending === null || world.eventCount < this.#totalEvents) return;
    const { property, expected, seen, nodes, eventIndex, atMicros, evidence } = ending;
    const events = { at: { eventIndex, atMicros }, ...(evidence !== undefined && { evidence }) };
    world.violation(property, expected, seen, nodes, events);
  }
}

/** Runs a new world, and describes the first change of an object that a state has in two places. */
function findSharedChange(world: World, maxEvents: number): string | undefined {
  let found: string | undefined;
  execute(world, () => {
    world.bootAll();
    const shared = world.nodes.map(({ state }) => listSharedParts(state));
    while (found === undefined && world.eventCount < maxEvents && world.step(Infinity)) {
      const node = world.nodes[world.queue.node];
      if (node === undefined) continue;
      const changed = shared[node.id]!.find(({ part, before }) => digestOfState(part) !== before);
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
    (part, path, first) =>
      shared.push({ part, before: digestOfState(part), paths: `state.${first} and state.${path}` }),
  );
  return shared;
}

/** Returns 0 for a state that is not plain data. The run reports that itself. */
function digestOfState(state: unknown): number {
  try {
    return digest(state, 'state');
  } catch {
    return 0;
  }
}

/** Returns a hash of all events so far. */
export function hashOf({ fingerprint }: World): number {
  return fingerprint.save()[1];
}
