/** Reads and writes failure files, which store a run as JSON. Users may edit them, so every field is validated. */
import path from 'node:path';
import { FAILURE_FORMAT, failureFileName, formatFailure, type Failure } from '@barksim/sim-core';
import { FAILURE_FILE } from './validate-failure.ts';
import { readVersionedFile, writeWithDirectory, type FileFormat } from './versioned-file.ts';

const FORMAT: FileFormat = { ...FAILURE_FORMAT, description: 'a failure file', schema: FAILURE_FILE };

export const SHRUNK_ENDING = '.small.json';

/** Returns the path of a failure file's shrunk version, which is stored next to it. */
export function shrunkFileOf(original: string): string {
  return original.replace(/(\.json)?$/, SHRUNK_ENDING);
}

/**
 * Writes a failure file atomically and returns its path. Creates the directory if needed, and overwrites any earlier
 * file for the same run.
 *
 * @example
 * import { readFailureFile, writeFailureFile } from 'barksim';
 *
 * const file = writeFailureFile('sim/failures', readFailureFile('failure.json'));
 */
export function writeFailureFile(directory: string, failure: Failure): string {
  return writeFailureAs(path.join(directory, failureFileName(failure)), failure);
}

/** Writes a shrunk failure next to the original failure file and returns its path. */
export function writeShrunkFailure(original: string, shrunk: Failure): string {
  return writeFailureAs(shrunkFileOf(original), shrunk);
}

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
