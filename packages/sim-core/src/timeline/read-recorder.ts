/**
 * Runs a handler, and records which parts of the state it reads. The handler gets a copy of the state, in which
 * accessors replace the fields. Use it only for the last event of a world.
 *
 * Unlike a Proxy, an accessor keeps the state plain: a handler can clone it, and compare its parts by identity.
 */
import type { HandlerRunner } from '../engine/immer-runner.ts';
import type { StatePath } from './state-path.ts';

/** Number of steps in a recorded path: `log[3]`, but not `log[3].term`. */
const MAX_STEPS = 2;
/** If a handler reads more parts of an object or array, it counts as a read of all of it. */
const MAX_PARTS = 8;

export class ReadRecorder implements HandlerRunner {
  readonly escaped = undefined;
  /** The parts of each field that the handler has read. Empty if it used the field as a whole. */
  readonly #reads = new Map<string | number, Set<string | number>>();
  #isRecording = false;

  run(state: unknown, handler: (state: any) => void): unknown {
    const copy = structuredClone(state);
    this.#watch(copy as object, []);
    this.#isRecording = true;
    try {
      handler(copy);
    } finally {
      this.#isRecording = false;
    }
    return copy;
  }

  /** Records nothing. */
  runInPlace(state: object, handler: (state: any) => void): void {
    handler(state);
  }

  #watch(owner: object, path: StatePath): void {
    for (const key of Object.keys(owner)) {
      const at = [...path, Array.isArray(owner) ? Number(key) : key];
      let value = (owner as Record<string, unknown>)[key];
      if (at.length < MAX_STEPS && typeof value === 'object' && value !== null) this.#watch(value, at);
      Object.defineProperty(owner, key, {
        get: () => {
          if (this.#isRecording) this.#add(at);
          return value;
        },
        set: (next: unknown) => {
          value = next;
        },
        enumerable: true,
        configurable: true,
      });
    }
  }

  #add([field, part]: StatePath): void {
    const parts = this.#reads.get(field as string) ?? new Set();
    this.#reads.set(field as string, parts);
    if (part !== undefined) parts.add(part);
  }

  /** Paths that the handler has read, in the order of the first access. */
  get paths(): StatePath[] {
    return [...this.#reads].flatMap(([field, parts]) =>
      parts.size === 0 || parts.size > MAX_PARTS ? [[field]] : [...parts].map((part) => [field, part]),
    );
  }
}
