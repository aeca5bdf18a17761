/** Executes events of a run again, and checks that they are the same as in its first execution. */
import type { World } from '../engine/world.ts';
import { digest } from '../fingerprint/digest.ts';
import type { ReportedViolation, Violation } from '../properties/observer.ts';
import { NO_EXCEPTION } from '../run/run-seed.ts';
import type { Micros } from '../values/time.ts';
import type { EventHashes } from './event-hashes.ts';

/** The run is nondeterministic: executing an event again gave another result. */
export class DivergenceError extends Error {
  override readonly name = 'DivergenceError';
}

const IDENTITY_ADVICE =
  'barksim repeats it with copies of the states, so a state must not have one object in two places, or compare objects with ===.';

interface FirstExecution {
  readonly seed: string;
  readonly untilMicros: Micros;
  readonly hashes: EventHashes;
  /** The violation that ended the run, or null if the run ended at its time. */
  readonly ending: Violation | null;
  readonly violation: ReportedViolation | undefined;
}

export class Repetition {
  readonly #first: FirstExecution;
  readonly #totalEvents: number;
  /** The digests of the states after the last event. Only for runs with checkpoints. */
  readonly #lastStates: readonly number[];

  /** `world` has just finished the first execution. */
  constructor(world: World, first: FirstExecution) {
    this.#first = first;
    this.#totalEvents = world.eventCount;
    this.#lastStates = world.canCheckpoint ? world.nodes.map(({ state }) => digestOfState(state)) : [];
  }

  /** Executes the next event, and compares its hash. Returns false at the end of the run. */
  step(world: World): boolean {
    const { seed, untilMicros, hashes } = this.#first;
    const hasStepped = world.step(untilMicros);
    const index = hasStepped ? world.eventCount : world.eventCount + 1;
    if (hashes.at(index) !== (hasStepped ? hashOf(world) : undefined)) {
      throw new DivergenceError(
        `seed ${seed} is nondeterministic: event ${index} differs when the run is repeated. ${IDENTITY_ADVICE} ` +
          'Nodes may share an object: run with --strict to find it, or `barksim fuzz --verify` for other causes',
      );
    }
    this.repeatViolation(world);
    return hasStepped;
  }

  /**
   * The hashes of events cover no states. Immer discards the changes of a handler that throws, so its node is left out.
   */
  compareLastStates({ nodes, queue }: World): void {
    const hasThrown = this.#first.violation?.property === NO_EXCEPTION;
    const differing = nodes.find(
      ({ id, state }) =>
        id in this.#lastStates && !(hasThrown && id === queue.node) && digestOfState(state) !== this.#lastStates[id],
    );
    if (differing === undefined) return;
    throw new DivergenceError(
      `the state of ${differing.name} differs when seed ${this.#first.seed} is repeated. ${IDENTITY_ADVICE} ` +
        'Nodes may also share an object: run with --strict to find it',
    );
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
