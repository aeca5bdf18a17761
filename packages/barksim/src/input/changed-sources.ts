/** Finds the source files that were modified after a failure file was written. */
import fs from 'node:fs';
import path from 'node:path';
import { globSync } from 'tinyglobby';

/** A checkout or a copy writes its files in any order, within about this time. */
const SLACK_MILLIS = 2_000;

/** Returns paths relative to the working directory, the latest change first. */
export function findChangedSources(failureFile: string): string[] {
  const savedAt = modifiedAt(failureFile);
  const isFailure = (file: string): boolean =>
    file.endsWith('.json') && path.relative(path.dirname(failureFile), path.dirname(file)) === '';
  return globSync('**/*.{js,mjs,cjs,jsx,ts,mts,cts,tsx,sql,json}', {
    ignore: '**/node_modules',
    followSymbolicLinks: false,
  })
    .filter((file) => !isFailure(file))
    .map((file) => ({ file, at: modifiedAt(file) }))
    .filter(({ at }) => at > savedAt + SLACK_MILLIS)
    .sort((one, other) => other.at - one.at)
    .map(({ file }) => file);
}

function modifiedAt(file: string): number {
  return fs.statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0;
}
