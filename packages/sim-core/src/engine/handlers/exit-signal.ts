import { findDiskError, type DiskError } from '../../disk/disk-error.ts';
import type { WithLoss } from '../node/node-life.ts';

/** Thrown by `host.exit` to end a program. Programs must not catch it. */
export class ExitSignal extends Error {
  readonly code: number;

  constructor(code: number) {
    super(`exited with code ${code}`);
    this.name = 'ExitSignal';
    this.code = code;
  }
}

/** Thrown when a fault takes a node down in the middle of a handler. The fault is responsible for restarting it. */
export class StopSignal extends Error {
  readonly crash: WithLoss;

  constructor(crash: WithLoss) {
    super('stopped by a fault');
    this.name = 'StopSignal';
    this.crash = crash;
  }
}

/** An error that stops a program without violating a property. */
export type ProgramEnd = DiskError | ExitSignal | StopSignal;

/** Returns the reason for which a program stops, or undefined if the error is a bug. */
export function findProgramEnd(error: unknown): ProgramEnd | undefined {
  return error instanceof ExitSignal || error instanceof StopSignal ? error : findDiskError(error);
}
