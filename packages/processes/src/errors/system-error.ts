/**
 * System call errors, with the same messages and properties as in Node.js on Linux. Node's own code needs the real
 * platform's error numbers, so they are only converted when they reach an error.
 */
import { getSystemErrorMap, getSystemErrorMessage, getSystemErrorName } from 'node:util';
import type { DiskError } from '@barksim/sim-core';
import { findLinuxErrno } from '../node-internals/linux-constants.ts';

const SYSTEM_ERRORS = getSystemErrorMap();
const numbers = new Map([...SYSTEM_ERRORS].map(([errno, [code]]) => [code, errno]));
// These codes come from the resolver rather than the operating system.
numbers.set('ENOTFOUND', -3008);
numbers.set('EAI_AGAIN', -3001);

/** Returns the real platform's negative errno for a code such as `ECONNRESET`. */
export function errnoOf(code: string): number {
  return numbers.get(code) ?? -1;
}

/** Converts an errno of the real platform to the one that a process sees. */
export function toLinuxErrno(errno: number): number {
  return findLinuxErrno(SYSTEM_ERRORS.get(errno)?.[0] ?? '') ?? errno;
}

const LINUX_ERRORS = new Map([...SYSTEM_ERRORS].map(([errno, entry]) => [toLinuxErrno(errno), entry]));

/** Replacements for functions in `node:util`. Invalid and unknown numbers fall through to Node's versions. */
export const ERROR_LOOKUPS = {
  getSystemErrorMap: () => new Map([...LINUX_ERRORS].map(([errno, entry]) => [errno, [...entry]])),
  getSystemErrorName: (errno: number) => LINUX_ERRORS.get(errno)?.[0] ?? getSystemErrorName(errno),
  getSystemErrorMessage: (errno: number) => LINUX_ERRORS.get(errno)?.[1] ?? getSystemErrorMessage(errno),
};

interface FileErrorDetails {
  readonly path?: string;
  /** The destination path, for calls such as `rename`. */
  readonly dest?: string;
}

/** Creates an error like `ENOENT: no such file or directory, open 'a'`. `cause` is set if a fault caused it. */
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
  return Object.assign(error, { errno: toLinuxErrno(errno), code, syscall }, details);
}

/** Creates an error like `connect ECONNREFUSED 10.0.0.1:80`. */
export function networkError(code: string, syscall: string, address?: string): NodeJS.ErrnoException {
  const error = new Error(`${syscall} ${code}${address === undefined ? '' : ` ${address}`}`);
  return Object.assign(error, { errno: toLinuxErrno(errnoOf(code)), code, syscall });
}
