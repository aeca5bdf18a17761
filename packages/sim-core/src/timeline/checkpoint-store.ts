/**
 * Stores a run's checkpoints within a memory limit. Capping their number wouldn't be enough, because each one includes
 * the history, which can keep growing.
 */
import type { World } from '../engine/world.ts';
import { saveWorld, type Checkpoint } from './checkpoint.ts';

/** The default limit on the total size of all checkpoints. */
const MAX_BYTES = 64_000_000;

/** Loading this many bytes of a checkpoint costs about as much as one event, so large ones are spaced further apart. */
const BYTES_PER_EVENT = 50;

export class CheckpointStore {
  /** Checkpoints in chronological order, beginning with the start of the run. */
  #checkpoints: { readonly checkpoint: Checkpoint; readonly bytes: number }[] = [];
  #interval: number;
  readonly #maxBytes: number;
  /** Index of the event after which the next checkpoint is due. */
  #nextAt = 0;

  /** `interval` is the minimum number of events between checkpoints. */
  constructor(interval: number, maxBytes = MAX_BYTES) {
    this.#interval = interval;
    this.#maxBytes = maxBytes;
  }

  /**
   * Call this after every event. Saves a checkpoint if one is due. If the checkpoints then exceed the memory limit,
   * drops every second one.
   */
  update(world: World): void {
    if (world.eventCount < this.#nextAt) return;
    const checkpoint = saveWorld(world);
    const bytes = estimateBytes(checkpoint);
    this.#checkpoints.push({ checkpoint, bytes });
    const total = this.#checkpoints.reduce((sum, each) => sum + each.bytes, 0);
    if (total > this.#maxBytes) {
      this.#checkpoints = this.#checkpoints.filter((_, position) => position % 2 === 0);
      this.#interval *= 2;
    }
    this.#nextAt = world.eventCount + Math.max(this.#interval, Math.ceil(bytes / BYTES_PER_EVENT));
  }

  /** Returns the last checkpoint that matches the predicate. */
  findLast(accepts: (checkpoint: Checkpoint) => boolean): Checkpoint | undefined {
    return this.#checkpoints.findLast(({ checkpoint }) => accepts(checkpoint))?.checkpoint;
  }
}

/** Estimates the memory that plain data uses. */
function estimateBytes(value: unknown): number {
  const seen = new Set<object>();
  const pending = [value];
  let bytes = 0;
  while (pending.length > 0) {
    const next = pending.pop();
    bytes += typeof next === 'string' ? next.length : 8;
    if (typeof next !== 'object' || next === null || seen.has(next)) continue;
    seen.add(next);
    bytes += 16;
    if (ArrayBuffer.isView(next)) bytes += next.byteLength;
    else if (next instanceof Map) for (const entry of next) pending.push(...entry);
    else if (next instanceof Set) for (const item of next) pending.push(item);
    else for (const item of Object.values(next)) pending.push(item);
  }
  return bytes;
}
