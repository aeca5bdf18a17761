/** Finds the source files that were modified after a failure file was written. */
import fs from 'node:fs';
import path from 'node:path';
import { globSync } from 'tinyglobby';

/** A checkout or a copy writes its files in any order, within about this time. */
const SLACK_MILLIS = 2_000;
const SCENARIO_FILE = /\.sim\.\w+$/;

/**
 * Returns paths relative to the working directory, the latest change first. `definedAt` is the place of the scenario, such
 * as `sim/shop.sim.ts:12`.
 */
export function findChangedSources(failureFile: string, definedAt = ''): string[] {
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
    .filter(({ file }) => !isOtherScenario(file, definedAt.replace(/:\d+$/, '')))
    .sort((one, other) => other.at - one.at)
    .map(({ file }) => file);
}

/** A file that the scenario's own file names may be imported. If that is not a scenario file, any one may call it. */
function isOtherScenario(file: string, ownFile: string): boolean {
  if (!SCENARIO_FILE.test(file) || !SCENARIO_FILE.test(ownFile) || !fs.existsSync(ownFile)) return false;
  return path.relative(file, ownFile) !== '' && !fs.readFileSync(ownFile, 'utf8').includes(path.parse(file).name);
}

function modifiedAt(file: string): number {
  return fs.statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0;
}
