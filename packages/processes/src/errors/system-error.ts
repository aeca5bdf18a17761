/** Errors of system calls, with the texts and properties that Node.js gives them. */
import { getSystemErrorMap } from 'node:util';
import type { DiskError } from '@barksim/sim-core';

const SYSTEM_ERRORS = getSystemErrorMap();
const numbers = new Map([...SYSTEM_ERRORS].map(([errno, [code]]) => [code, errno]));
// Errors of the resolver, not of the system.
numbers.set('ENOTFOUND', -3008);
numbers.set('EAI_AGAIN', -3001);

/** Returns the negative number of an error code such as `ECONNRESET`. */
export function errnoOf(code: string): number {
  return numbers.get(code) ?? -1;
}

interface FileErrorDetails {
  readonly path?: string;
  /** The second path of `rename`. */
  readonly dest?: string;
}

/** Such as `ENOENT: no such file or directory, open 'a'`. `cause` is set if a fault caused the error. */
export function fileError(
  code: string,
  syscall: string,
  details: FileErrorDetails = {},
  cause?: DiskError,
): NodeJS.ErrnoException {
  const errno = errnoOf(code);
  const { path, dest } = details;
  const paths = (path === undefined ? '' : ` '${path}'`) + (dest === undefined ? '' : ` -> '${dest}'`);
  const message = `${code}: ${SYSTEM_ERRORS.get(errno)?.[1]}, ${syscall}${paths}`;
  const error = cause === undefined ? new Error(message) : new Error(message, { cause });
  return Object.assign(error, { errno, code, syscall }, details);
}

/** Such as `connect ECONNREFUSED 10.0.0.1:80`. */
export function networkError(code: string, syscall: string, address?: string): NodeJS.ErrnoException {
  const error = new Error(`${syscall} ${code}${address === undefined ? '' : ` ${address}`}`);
  return Object.assign(error, { errno: errnoOf(code), code, syscall });
}
