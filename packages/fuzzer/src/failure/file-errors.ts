/** Says why a file cannot be written. */
import fs from 'node:fs';
import path from 'node:path';
import { temporaryName } from './atomic-file.ts';

/** Returns why `writeAtomically` could not write the file, or undefined if it could. Changes nothing. */
export function findWriteProblem(file: string): string | undefined {
  try {
    const isReplaced = temporaryName(file) !== undefined;
    if (!isReplaced && fs.statSync(file).isDirectory()) throw Object.assign(new Error(), { code: 'EISDIR' });
    fs.accessSync(isReplaced ? `${path.dirname(file)}/` : file, fs.constants.W_OK);
    return undefined;
  } catch (error) {
    return describeFileError(error);
  }
}

/** Describes an error of the file system in words. */
export function describeFileError(error: unknown): string {
  switch ((error as NodeJS.ErrnoException).code) {
    case 'EACCES':
    case 'EPERM':
      return 'permission denied';
    case 'EROFS':
      return 'the file system is read-only';
    case 'ENOTDIR':
    case 'EEXIST':
      return 'part of the path is a file';
    case 'ENOSPC':
      return 'no space left on device';
    case 'ENOENT':
      return 'no such directory';
    case 'EISDIR':
      return 'it is a directory';
    default:
      return (error as Error).message;
  }
}
