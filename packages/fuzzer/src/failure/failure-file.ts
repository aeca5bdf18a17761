/**
 * Reads and writes failure files, which store a failing run as JSON. Reading validates every field, because users edit
 * them.
 */
import path from 'node:path';
import { FAILURE_FORMAT, failureFileName, formatFailure, type Failure } from '@barksim/sim-core';
import { FAILURE_FILE } from './validate-failure.ts';
import { readVersionedFile, writeWithDirectory, type FileFormat } from './versioned-file.ts';

const FORMAT: FileFormat = { ...FAILURE_FORMAT, description: 'a failure file', schema: FAILURE_FILE };

/** Ending of the files that the shrinker writes. */
export const SHRUNK_ENDING = '.small.json';

/** Returns the path of the file that the shrinker writes beside the file of a failure. */
export function shrunkFileOf(original: string): string {
  return original.replace(/(\.json)?$/, SHRUNK_ENDING);
}

/**
 * Writes the file atomically and returns its path. Creates the directory, and replaces an earlier file of the same run.
 *
 * @example
 * import { readFailureFile, writeFailureFile } from 'barksim';
 *
 * const file = writeFailureFile('sim/failures', readFailureFile('failure.json'));
 */
export function writeFailureFile(directory: string, failure: Failure): string {
  return writeFailureAs(path.join(directory, failureFileName(failure)), failure);
}

/** Writes a failure that the shrinker has made from another one beside the file of that one. Returns its path. */
export function writeShrunkFailure(original: string, shrunk: Failure): string {
  return writeFailureAs(shrunkFileOf(original), shrunk);
}

/** Writes the file atomically. Replaces an existing one. Returns its path. */
function writeFailureAs(file: string, failure: Failure): string {
  writeWithDirectory(file, formatFailure(failure));
  return file;
}

/**
 * Reads a failure file. Throws InputFileError if the file is missing or invalid.
 *
 * @example
 * import { readFailureFile } from 'barksim';
 *
 * const { seed, violation } = readFailureFile('failure.json');
 */
export function readFailureFile(file: string): Failure {
  return readVersionedFile(file, FORMAT) as Failure;
}
