/** Finds the source files that were modified after a failure file was written. */
import fs from 'node:fs';
import { globSync } from 'tinyglobby';

/** A checkout or a copy writes its files in any order, within about this time. */
const SLACK_MILLIS = 2_000;

/** Returns paths relative to the working directory, the latest change first. */
export function findChangedSources(failureFile: string): string[] {
  const savedAt = modifiedAt(failureFile);
  return globSync('**/*.{js,mjs,cjs,jsx,ts,mts,cts,tsx,sql}', { ignore: '**/node_modules', followSymbolicLinks: false })
    .map((file) => ({ file, at: modifiedAt(file) }))
    .filter(({ at }) => at > savedAt + SLACK_MILLIS)
    .sort((one, other) => other.at - one.at)
    .map(({ file }) => file);
}

function modifiedAt(file: string): number {
  return fs.statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0;
}
