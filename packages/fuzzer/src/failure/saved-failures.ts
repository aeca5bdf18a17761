/** Finds the shrunk failures saved in a directory. They are replayed before new seeds, so fixed bugs stay fixed. */
import fs from 'node:fs';
import path from 'node:path';
import { SHRUNK_ENDING, shrunkFileOf, tryReadFailureFile } from './failure-file.ts';

interface SavedFile {
  readonly file: string;
  /** Undefined if the file can't be read. */
  readonly scenario: string | undefined;
  readonly isShrunk: boolean;
}

/** Returns the scenario's shrunk failure files, plus any unreadable ones. */
export function findSavedFailures(directory: string, scenario: string): string[] {
  return savedFilesIn(directory)
    .filter((saved) => saved.isShrunk && (saved.scenario ?? scenario) === scenario)
    .map(({ file }) => file);
}

/** Returns the shrunk failure files, grouped by scenario name. */
export function groupSavedFailures(directory: string): Map<string, string[]> {
  const groups = new Map<string, string[]>();
  for (const { file, scenario, isShrunk } of savedFilesIn(directory))
    if (isShrunk && scenario !== undefined) groups.set(scenario, [...(groups.get(scenario) ?? []), file]);
  return groups;
}

/**
 * Returns the scenario's failure files that don't have a shrunk version. These aren't replayed, because a campaign can
 * save hundreds of them for a single bug.
 */
export function findUnshrunkFailures(directory: string, scenario: string): string[] {
  return savedFilesIn(directory)
    .filter((saved) => !saved.isShrunk && saved.scenario === scenario && !fs.existsSync(shrunkFileOf(saved.file)))
    .map(({ file }) => file);
}

/**
 * Lists the JSON files in a directory and its subdirectories, so that a file stays a test if the user moves or renames
 * it. Failures caused by known bugs are excluded, because those bugs are deliberate.
 */
function savedFilesIn(directory: string): SavedFile[] {
  if (!fs.existsSync(directory)) return [];
  const names = fs
    .readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.json'));
  return names.sort().flatMap((name) => {
    const file = path.join(directory, name);
    const failure = tryReadFailureFile(file);
    if (failure !== undefined && failure.options.bug !== null) return [];
    return {
      file,
      scenario: failure?.scenario,
      isShrunk: failure?.foundIn !== undefined || name.endsWith(SHRUNK_ENDING),
    };
  });
}
