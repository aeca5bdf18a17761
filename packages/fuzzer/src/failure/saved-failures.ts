/** Finds the shrunk failures saved in a directory. They are replayed before new seeds, so fixed bugs stay fixed. */
import fs from 'node:fs';
import path from 'node:path';
import { readFailureFile, SHRUNK_ENDING, shrunkFileOf } from './failure-file.ts';
import { InputFileError } from './versioned-file.ts';

/**
 * Returns the scenario's saved failure files, plus any unreadable ones. Failures caused by known bugs are excluded,
 * because those bugs are deliberate.
 */
export function findSavedFailures(directory: string, scenario: string): string[] {
  return shrunkFilesIn(directory).filter((file) => (scenarioOf(file) ?? scenario) === scenario);
}

/** Returns the saved failure files, grouped by scenario name. */
export function groupSavedFailures(directory: string): Map<string, string[]> {
  const groups = new Map<string, string[]>();
  for (const file of shrunkFilesIn(directory)) {
    const name = scenarioOf(file);
    if (typeof name === 'string') groups.set(name, [...(groups.get(name) ?? []), file]);
  }
  return groups;
}

/**
 * Returns the scenario's failure files that don't have a shrunk version. These aren't replayed, because a campaign can
 * save hundreds of them for a single bug.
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

/** Returns the file's scenario name, false if it uses a known bug, or undefined if it can't be read. */
function scenarioOf(file: string): string | false | undefined {
  try {
    const failure = readFailureFile(file);
    return failure.options.bug === null && failure.scenario;
  } catch (error) {
    if (error instanceof InputFileError) return undefined;
    throw error;
  }
}
