/** Errors of a real server, and of the machine that it runs on. They are never a verdict. */
import os from 'node:os';
import { OutsideError } from '@barksim/sim-core/internal';

/** The server does not work. This is an error of the harness. */
export class ServerError extends OutsideError {
  override readonly name = 'ServerError';
  /** The cause is not in the code that has asked the server. */
  override readonly stack = `${this.name}: ${this.message}`;
}

export function isSystemError(error: unknown): error is NodeJS.ErrnoException {
  return typeof (error as NodeJS.ErrnoException | undefined)?.errno === 'number';
}

/** Compares numbers, because some versions of Node.js have no name for EDQUOT. */
export function isDiskFull(error: unknown): boolean {
  const { ENOSPC, EDQUOT } = os.constants.errno;
  return isSystemError(error) && [ENOSPC, EDQUOT].includes(-error.errno!);
}
