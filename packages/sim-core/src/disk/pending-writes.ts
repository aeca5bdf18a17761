/** A disk's unsynced writes, oldest first. */
import type { SimCell } from './sim-cell.ts';
import type { SimFile } from './sim-file.ts';
import type { SimLog } from './sim-log.ts';

export const APPEND = 0;
export const TRUNCATE = 1;
export const COMPACT = 2;
export const CELL_WRITE = 3;
export const FILE_WRITE = 4;
export const FILE_TRUNCATE = 5;
export const FILE_REMOVE = 6;
export const REWRITE = 7;

export type Stored = SimLog | SimCell | SimFile;

export class PendingWrites {
  /** The pending writes are those from `#first` up to `#end`. */
  #writes: PendingWrite[] = [];
  #first = 0;
  #end = 0;

  get length(): number {
    return this.#end - this.#first;
  }

  add(kind: number, file: Stored, index: number, value: unknown): void {
    this.#writes[this.#end++] = { kind, file, index, value, isBarrier: false };
  }

  /** Adds a barrier, so that later writes can only become durable if all earlier ones do. */
  addBarrier(): void {
    if (this.length > 0) this.#writes[this.#end - 1] = { ...this.#writes[this.#end - 1]!, isBarrier: true };
  }

  get hasBarrier(): boolean {
    return this.all().some(({ isBarrier }) => isBarrier);
  }

  /** Applies the oldest write to the durable data. */
  makeOldestDurable(): void {
    const { kind, file, index, value } = this.#writes[this.#first++]!;
    switch (kind) {
      case APPEND:
        return (file as SimLog).makeAppendDurable(value);
      case TRUNCATE:
        return (file as SimLog).makeTruncateDurable(index);
      case REWRITE:
        return (file as SimLog).makeRewriteDurable(index, value);
      case COMPACT:
        return (file as SimLog).makeCompactDurable(index);
      case CELL_WRITE:
        return (file as SimCell).makeWriteDurable(value);
      case FILE_WRITE:
        return (file as SimFile).makeWriteDurable(index, value as Uint8Array);
      case FILE_TRUNCATE:
        return (file as SimFile).makeTruncateDurable(index);
      default:
        return (file as SimFile).makeRemoveDurable();
    }
  }

  /** Discards the oldest write's data. Truncations and removals still apply, as on a journaling file system. */
  loseOldest(): void {
    const { kind, file, value } = this.at(0);
    const isData =
      kind === APPEND || kind === REWRITE || kind === FILE_WRITE || (kind === CELL_WRITE && value !== undefined);
    if (!isData) return this.makeOldestDurable();
    if (kind === APPEND) (file as SimLog).loseAppend();
    this.dropOldest();
  }

  /** Removes the oldest write without applying it. */
  dropOldest(): void {
    this.#first += 1;
  }

  /** Reclaims the array slots of removed writes. */
  tidy(): void {
    if (this.#first >= 1024) this.#writes = this.all();
    else if (this.#first < this.#end) return;
    this.#end -= this.#first;
    this.#first = 0;
  }

  clear(): void {
    this.#writes = [];
    this.#first = 0;
    this.#end = 0;
  }

  /** Returns the write at a position. The oldest is at 0. */
  at(position: number): PendingWrite {
    return this.#writes[this.#first + position]!;
  }

  all(): PendingWrite[] {
    return this.#writes.slice(this.#first, this.#end);
  }
}

export interface PendingWrite {
  readonly kind: number;
  readonly file: Stored;
  /** The index in a log, or the offset or new length of a file. */
  readonly index: number;
  readonly value: unknown;
  /** Whether a barrier follows the write. */
  readonly isBarrier: boolean;
}

/** Returns the durable data that the write will replace. */
export function replacedData({ kind, file, index, value }: PendingWrite): unknown {
  if (kind === CELL_WRITE) return (file as SimCell).pristineDurable;
  if (kind === FILE_WRITE) return (file as SimFile).pristineDurable(index, (value as Uint8Array).length);
  return undefined;
}
