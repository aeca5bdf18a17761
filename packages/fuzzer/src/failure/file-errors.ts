/** Explains why a file cannot be read or written. */
import fs from 'node:fs';
import path from 'node:path';
import { temporaryName } from './atomic-file.ts';

/** Checks whether `writeAtomically` could write the file, without touching it. Returns the problem, if any. */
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

const REASONS: Readonly<Record<string, string>> = {
  EACCES: 'permission denied',
  EPERM: 'permission denied',
  EROFS: 'the file system is read-only',
  ENOTDIR: 'part of the path is a file',
  EEXIST: 'part of the path is a file',
  ENOSPC: 'no space left on device',
  ENOENT: 'no such file or directory',
  EISDIR: 'it is a directory',
};

export function describeFileError(error: unknown): string {
  const { code = '', message } = error as NodeJS.ErrnoException;
  return REASONS[code] ?? message;
}
