/** The combined effects of the active faults on one disk. Rebuilt whenever such a fault starts or ends. */

/** The probability that a fault hits an operation on a file, log or `disk.cell()` whose name starts with `prefix`. */
export interface OperationChance {
  readonly ppm: number;
  readonly prefix: string;
}

export interface MisdirectedWrites extends OperationChance {
  /** The fault's label, used to repair the damage when the fault ends. */
  readonly label: string;
}

export class DiskConditions {
  /** Number of `stalled-disk` faults. */
  stalls = 0;
  /** For each `sync-fails` fault, how likely a sync is to fail, and whether the page cache then loses the writes. */
  readonly syncFailures: { readonly ppm: number; readonly revertsCache: boolean }[] = [];
  /** Probabilities, in parts per million, that a sync reports success without making anything durable. */
  readonly syncLies: number[] = [];
  readonly errors: Readonly<Record<'read' | 'write', OperationChance[]>> = { read: [], write: [] };
  readonly misdirectedReads: OperationChance[] = [];
  readonly misdirectedWrites: MisdirectedWrites[] = [];
  /** For each `disk-full` fault, returns the number of bytes that it currently allows. */
  readonly capacities: (() => number)[] = [];

  /** The disk's capacity. Writes that would exceed it fail. */
  get capacityBytes(): number {
    return this.capacities.reduce((least, capacity) => Math.min(least, capacity()), Infinity);
  }
}
