/** Finds the source files that were modified after a failure file was written. */
import fs from 'node:fs';
import path from 'node:path';
import { globSync } from 'tinyglobby';
import { isInCache } from '@barksim/processes/cache-directory';

/** A checkout or a copy writes its files in any order, within about this time. */
const SLACK_MILLIS = 2_000;
const SCENARIO_FILE = /\.sim\.\w+$/;

/**
 * Returns paths relative to the working directory, the latest change first. `definedAt` is the place of the
 * scenario, such as `shop.sim.ts:12`.
 */
export function findChangedSources(failureFile: string, definedAt = ''): string[] {
  const savedAt = modifiedAt(failureFile);
  const files = globSync('**/*.{js,mjs,cjs,jsx,ts,mts,cts,tsx,sql,json}', {
    ignore: '**/node_modules',
    followSymbolicLinks: false,
  });
  const others = listOtherScenarios(files, definedAt);
  return files
    .filter((file) => !others.includes(file))
    .map((file) => ({ file, at: modifiedAt(file) }))
    .filter(({ file, at }) => at > savedAt + SLACK_MILLIS && !isInCache(file) && !isWrittenByBarksim(file))
    .sort((one, other) => other.at - one.at)
    .map(({ file }) => file);
}

/** Returns the scenario files that neither define the scenario, nor are named in its file, as by an import. */
function listOtherScenarios(files: readonly string[], definedAt: string): string[] {
  const scenarios = files.filter((file) => SCENARIO_FILE.test(file));
  const own = scenarios.filter((file) => definedAt.startsWith(`${path.basename(file)}:`));
  // A shared module defines it, which any of them may call.
  if (own.length === 0) return [];
  const source = own.map((file) => fs.readFileSync(file, 'utf8')).join('\n');
  return scenarios.filter((file) => !own.includes(file) && !source.includes(path.parse(file).name));
}

/** Failure files and the results of shards start with the name of their format. */
function isWrittenByBarksim(file: string): boolean {
  return file.endsWith('.json') && /^\{\s*"format": "barksim-/.test(fs.readFileSync(file, 'utf8'));
}

function modifiedAt(file: string): number {
  return fs.statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0;
}
