/** The lines of a trace, and the position of their event in the run. */
import type { Micros } from '../values/time.ts';
import type { TraceFact } from './facts.ts';

/**
 * A line of the trace. The first line of an event is the event itself. The other lines show what happened during it.
 */
export interface TraceLine {
  /** Index of the event, from 1. The nodes boot in event 0. */
  readonly i: number;
  readonly atMicros: Micros;
  /**
   * Events: `message`, `timer`, `sync`, `release`, `restart`, `fault`, `heal`, `fault-step`, `deadline`, `liveness`.
   *
   * During events: `boot`, `send`, `drop`, `duplicate`, `replay`, `hold`, `damage`, `note`, `invoke`, `return`, `exit`,
   * `sync-failed`, `crash-point`, `lost-writes`, `violation`.
   */
  readonly kind: string;
  /** Name of the node that the line is about. */
  readonly node?: string;
  /** Name of the sender. */
  readonly from?: string;
  /** Name of the receiver. */
  readonly to?: string;
  /** Type of the message or timer, kind of the fault, name of the property or outcome of the operation. */
  readonly type?: string;
  /** The message, timer, fault, operation or text. */
  readonly data?: unknown;
  /** The content of `exit`, `lost-writes` or `note`, as plain data. The notes of state machines have none. */
  readonly fact?: TraceFact;
}

/** An event of the run. */
export interface EventPosition {
  /** Counted from 1. The nodes boot in event 0. */
  readonly eventIndex: number;
  readonly atMicros: Micros;
}
