/** Finds the shrunk failures saved in a directory. They are replayed before new seeds, so fixed bugs stay fixed. */
import fs from 'node:fs';
import path from 'node:path';
import { TEMPORARY_ENDING } from './atomic-file.ts';
import { isShrunkFile, shrunkFileOf, startsLikeFailureFile, tryReadFailureFile } from './failure-file.ts';

/**
 * Returns the scenario's saved failure files, plus any unreadable ones. Failures caused by known bugs are excluded,
 * because those bugs are deliberate.
 */
export function findSavedFailures(directory: string, scenario: string): string[] {
  return filesIn(directory).filter((file) => isShrunkFile(file) && (scenarioOf(file) ?? scenario) === scenario);
}

/** Returns the saved failure files, grouped by scenario name. */
export function groupSavedFailures(directory: string): Map<string, string[]> {
  const groups = new Map<string, string[]>();
  for (const file of filesIn(directory).filter(isShrunkFile)) {
    const name = scenarioOf(file);
    if (typeof name === 'string') groups.getOrInsert(name, []).push(file);
  }
  return groups;
}

/**
 * Returns the scenario's failure files that don't have a shrunk version. These aren't replayed, because a campaign can
 * save hundreds of them for a single bug.
 */
export function findUnshrunkFailures(directory: string, scenario: string): string[] {
  return filesIn(directory).filter(
    (file) => !isShrunkFile(file) && !fs.existsSync(shrunkFileOf(file)) && scenarioOf(file) === scenario,
  );
}

/** Lists the files in a directory and its subdirectories that end in `.json`, or hold a failure under another name. */
function filesIn(directory: string): string[] {
  if (!fs.existsSync(directory)) return [];
  const names = fs.readdirSync(directory, { recursive: true, encoding: 'utf8' }).sort();
  const files = names.filter((name) => !name.endsWith(TEMPORARY_ENDING)).map((name) => path.join(directory, name));
  return files.filter((file) => file.endsWith('.json') || startsLikeFailureFile(file));
}

/** Returns the file's scenario name, false if it uses a known bug, or undefined if it can't be read. */
function scenarioOf(file: string): string | false | undefined {
  const failure = tryReadFailureFile(file);
  return failure && failure.options.bug === null && failure.scenario;
}
