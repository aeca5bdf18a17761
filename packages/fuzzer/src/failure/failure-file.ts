/** Reads and writes failure files, which store a run as JSON. Users may edit them, so every field is validated. */
import fs from 'node:fs';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { FAILURE_FORMAT, failureFileName, formatFailure, titleOf, type Failure } from '@barksim/sim-core';
import { FAILURE_FILE } from './validate-failure.ts';
import { InputFileError, readVersionedFile, writeWithDirectory, type FileFormat } from './versioned-file.ts';

const FORMAT: FileFormat = { ...FAILURE_FORMAT, description: 'a failure file', schema: FAILURE_FILE };

export const SHRUNK_ENDING = '.small.json';

/** Returns the path of a failure file's shrunk version, which is stored next to it. */
export function shrunkFileOf(original: string): string {
  return original.replace(/(\.json)?$/, SHRUNK_ENDING);
}

/**
 * Whether a file holds a shrunk failure, even if the user has renamed it. This doesn't parse the file, so a damaged one
 * still counts, and a large one costs little.
 */
export function isShrunkFile(file: string): boolean {
  return file.endsWith(SHRUNK_ENDING) || (isFile(file) && fs.readFileSync(file).includes('"foundIn":'));
}

/** Whether a file starts with the format name of a failure file. This reads little of it, as it may be a long trace. */
export function startsLikeFailureFile(file: string): boolean {
  if (!isFile(file)) return false;
  const start = Buffer.alloc(100);
  const descriptor = fs.openSync(file, 'r');
  try {
    fs.readSync(descriptor, start);
  } finally {
    fs.closeSync(descriptor);
  }
  return start.includes(`"${FORMAT.name}"`);
}

/**
 * Writes a failure file atomically and returns its path. Creates the directory if needed, and only overwrites a file
 * for the same run. If another run has the name, the new file gets a number, as in `shop.seed-4.2.json`.
 *
 * @example
 * import { readFailureFile, writeFailureFile } from 'barksim';
 *
 * const file = writeFailureFile('sim/failures', readFailureFile('failure.json'));
 */
export function writeFailureFile(directory: string, failure: Failure): string {
  const wanted = path.join(directory, failureFileName(failure));
  const file = firstName(wanted, (name) => isUnused(name) || holdsRun(name, failure));
  return replaceFailureFile(file, failure);
}

/**
 * Writes a shrunk failure next to its `source` file and returns its path. Never overwrites another run. If the new file
 * needs a number, it also gets a copy of the unshrunk file with that number, because commands pair the two by name.
 */
export function writeShrunkFailure(source: string, shrunk: Failure): string {
  const original = source.endsWith(SHRUNK_ENDING) ? `${source.slice(0, -SHRUNK_ENDING.length)}.json` : source;
  const isFree = (name: string): boolean => (name === original ? !isFile(shrunkFileOf(name)) : isUnused(name));
  const file = firstName(original, (name) => isFree(name) || holdsRun(shrunkFileOf(name), shrunk));
  const needsCopy = !isFile(file) && isFile(original) && !isShrunkFile(original);
  if (needsCopy) writeWithDirectory(file, fs.readFileSync(original, 'utf8'));
  return replaceFailureFile(shrunkFileOf(file), shrunk);
}

/** Returns the first suitable name among `a.json`, `a.2.json`, `a.3.json` and so on. */
function firstName(wanted: string, isSuitable: (name: string) => boolean): string {
  let name = wanted;
  for (let number = 2; !isSuitable(name); number += 1) name = wanted.replace(/(\.json)?$/, `.${number}.json`);
  return name;
}

/** A shrunk file also reserves its original's name, because commands treat the two as one failure. */
function isUnused(file: string): boolean {
  return !isFile(file) && !isFile(shrunkFileOf(file));
}

function isFile(file: string): boolean {
  return fs.existsSync(file) && fs.statSync(file).isFile();
}

/** Compares whole runs, because two bugs can break the same check at the same seed, and even share a fingerprint. */
function holdsRun(file: string, failure: Failure): boolean {
  const saved = tryReadFailureFile(file);
  return saved !== undefined && isDeepStrictEqual(identityOf(saved), identityOf(failure));
}

/** Returns the parts that tell one run from another, as a file would store them. */
function identityOf(failure: Failure): unknown[] {
  const { seed, plan, fingerprint, violation } = JSON.parse(formatFailure(failure)) as Failure;
  return [seed, plan, fingerprint, titleOf(violation), violation.seen];
}

/** Returns undefined unless the path is a valid failure file. */
export function tryReadFailureFile(file: string): Failure | undefined {
  try {
    return isFile(file) ? readFailureFile(file) : undefined;
  } catch (error) {
    if (error instanceof InputFileError) return undefined;
    throw error;
  }
}

/** Writes a failure to this exact path, whatever the file holds now, and returns the path. */
export function replaceFailureFile(file: string, failure: Failure): string {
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
  const { lastEvents: _obsolete, ...failure } = readVersionedFile(file, FORMAT) as Failure & { lastEvents?: unknown };
  return failure;
}
