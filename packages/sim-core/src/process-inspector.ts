/** Describes programs with opaque memory, such as Node.js processes, for the debugger. */
import type { DiskSave } from './disk/disk-save.ts';
import type { Typed } from './node-contract.ts';
import type { Micros } from './time.ts';

export interface ProcessInspector<State = any> {
  /** Returns the open connections, timers and other things that a user looks for, as plain data. */
  stateOf(state: State): unknown;
  /** Describes a message or timer in one line, such as `POST /orders`. */
  describe(payload: Typed): string;
  /** Whether a message or timer only belongs to the transport or the system, such as an acknowledgement. */
  isRoutine(payload: Typed): boolean;
  /**
   * Returns when the program set the timer that fires next, on the monotonic clock of the node. Returns undefined for
   * timers of the system.
   */
  whenSet(state: State, timer: Typed): Micros | undefined;
  filesOf(disk: DiskSave): readonly NamedFile[];
  statusOf(state: State): ProcessStatus;
}

/** How far a running process has come. */
export interface ProcessStatus {
  /** The server that must accept connections before the program starts, such as `db:5432`. */
  readonly waitsFor: string | undefined;
  /** Whether the top-level code of the program has not ended. */
  readonly isLoading: boolean;
  /** The code with which it would exit now: `process.exitCode`. */
  readonly exitCode: number;
  /** Such as `80`, or `localhost:80` if other hosts cannot connect. */
  readonly ports: readonly string[];
}

export interface NamedFile {
  readonly path: string;
  /** Undefined if the file does not exist. */
  readonly bytes: Uint8Array | undefined;
  /** The content after a power loss. */
  readonly durable: Uint8Array | undefined;
}
