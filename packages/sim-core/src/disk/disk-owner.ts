import type { Typed } from '../values/ids.ts';
import type { Stream } from '../random/stream.ts';
import type { Micros } from '../values/time.ts';

/** The node, as its disk sees it. */
export interface DiskOwner {
  /** Prepares a value for storing. Strict runs freeze it. */
  seal<T>(value: T): T;
  scheduleSyncEnd(delay: Micros, tie: number): void;
  /** Calls `onTimer` when a read of the disk has ended. */
  scheduleReadEnd(timer: Typed, delay: Micros): void;
  /** Whether the program is reading. Reads of observers never fail. */
  isSeenByProgram(): boolean;
  /** The random stream of this disk for faults of a kind. */
  stream(kind: string): Stream;
  /** Counts an effect of a fault, for coverage. */
  hadEffect(kind: string): void;
}
