/**
 * Recorded failures: the shrunk failures in a directory. They run again before any new seeds, so that a fixed bug stays
 * fixed.
 */
import fs from 'node:fs';
import path from 'node:path';
import { readFailureFile, SHRUNK_ENDING, shrunkFileOf } from './failure-file.ts';
import { InputFileError } from './versioned-file.ts';

/**
 * Returns the files with a recorded failure of the scenario, and those that cannot be read. Failures of planted bugs do
 * not count, because nobody fixes them.
 */
export function findRecordedFailures(directory: string, scenario: string): string[] {
  return filesIn(directory).filter((file) => file.endsWith(SHRUNK_ENDING) && (isFailureOf(scenario, file) ?? true));
}

/**
 * Returns the files with a failure of the scenario that is not shrunk, and has no shrunk file beside it. These do not run
 * again: a campaign saves every failing seed, so one bug may have hundreds of them.
 */
export function findUnshrunkFailures(directory: string, scenario: string): string[] {
  return filesIn(directory).filter(
    (file) =>
      file.endsWith('.json') &&
      !file.endsWith(SHRUNK_ENDING) &&
      !fs.existsSync(shrunkFileOf(file)) &&
      isFailureOf(scenario, file) === true,
  );
}

function filesIn(directory: string): string[] {
  if (!fs.existsSync(directory)) return [];
  const names = fs.readdirSync(directory).sort();
  return names.map((name) => path.join(directory, name));
}

/** Returns false for the failure of a planted bug, and undefined if the file cannot be read. */
function isFailureOf(scenario: string, file: string): boolean | undefined {
  try {
    const failure = readFailureFile(file);
    return failure.scenario === scenario && failure.options.bug === null;
  } catch (error) {
    if (error instanceof InputFileError) return undefined;
    throw error;
  }
}
