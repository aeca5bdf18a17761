/**
 * Saved failures: the shrunk failures in a directory. They run again before any new seeds, so that a fixed bug stays
 * fixed.
 */
import fs from 'node:fs';
import path from 'node:path';
import { readFailureFile, SHRUNK_ENDING, shrunkFileOf } from './failure-file.ts';
import { InputFileError } from './versioned-file.ts';

/**
 * Returns the files with a saved failure of the scenario, and those that cannot be read. Failures of planted bugs do
 * not count, because nobody fixes them.
 */
export function findSavedFailures(directory: string, scenario: string): string[] {
  return shrunkFilesIn(directory).filter((file) => (scenarioOf(file) ?? scenario) === scenario);
}

/** Returns the files with a saved failure, by the name of their scenario. */
export function groupSavedFailures(directory: string): Map<string, string[]> {
  const groups = new Map<string, string[]>();
  for (const file of shrunkFilesIn(directory)) {
    const name = scenarioOf(file);
    if (typeof name === 'string') groups.set(name, [...(groups.get(name) ?? []), file]);
  }
  return groups;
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
      scenarioOf(file) === scenario,
  );
}

function shrunkFilesIn(directory: string): string[] {
  return filesIn(directory).filter((file) => file.endsWith(SHRUNK_ENDING));
}

function filesIn(directory: string): string[] {
  if (!fs.existsSync(directory)) return [];
  const names = fs.readdirSync(directory).sort();
  return names.map((name) => path.join(directory, name));
}

/** Returns false for the failure of a planted bug, and undefined if the file cannot be read. */
function scenarioOf(file: string): string | false | undefined {
  try {
    const failure = readFailureFile(file);
    return failure.options.bug === null && failure.scenario;
  } catch (error) {
    if (error instanceof InputFileError) return undefined;
    throw error;
  }
}
