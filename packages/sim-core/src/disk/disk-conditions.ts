/** The combined effects of the active faults on one disk. Rebuilt whenever such a fault starts or ends. */
import type { DelayShape } from '../random/delay.ts';

/** A probability for each operation on files, logs and cells with this prefix. */
export interface OperationChance {
  readonly ppm: number;
  readonly prefix: string;
}

export interface MisdirectedWrites extends OperationChance {
  /** The label of the fault. Its end repairs the damage with this label. */
  readonly label: string;
}

export class DiskConditions {
  /** Extra delays of each sync. */
  readonly syncDelays: DelayShape[] = [];
  /** Extra delays of each sync, for every write that it covers. */
  readonly writeDelays: DelayShape[] = [];
  /** Number of `stalled-disk` faults. */
  stalls = 0;
  /** Number of `sync-hangs` faults. */
  hangs = 0;
  /** Probabilities that a sync fails, and whether the cache then returns to the durable data. */
  readonly syncFailures: { readonly ppm: number; readonly revertsCache: boolean }[] = [];
  /** Probabilities, in parts per million, that a sync reports success without making anything durable. */
  readonly syncLies: number[] = [];
  readonly readErrors: OperationChance[] = [];
  readonly writeErrors: OperationChance[] = [];
  readonly misdirectedReads: OperationChance[] = [];
  readonly misdirectedWrites: MisdirectedWrites[] = [];
  /** Writes that exceed this size fail. */
  capacityBytes = Infinity;
  // Which unsynced writes survive a power loss (`power-loss.ts`).
  keepsPrefix = false;
  /** Probability that a write survives, regardless of its order. */
  scatterPpm = 0;
  /** Whether `scatterPpm` applies to the data of files and logs too. */
  scattersData = true;
  tears = false;
  tearsCells = false;
}
