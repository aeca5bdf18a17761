/** Finds the source files that were modified after a failure file was written. */
import fs from 'node:fs';
import path from 'node:path';
import { globSync } from 'tinyglobby';
import { isInCache } from '@barksim/processes/cache-directory';
import { findModule } from '@barksim/processes/find-module';

/** Tolerance for modification times, because a checkout or copy writes its files in no particular order. */
const SLACK_MILLIS = 2_000;
const QUOTED_PATH = /(?<=['"`])[@#~$./]*\w[\w@./-]*(?=['"`])/g;

/** Returns the changed files relative to the working directory, most recent first. */
export function findChangedSources(failureFile: string, entryFiles: readonly string[]): string[] {
  const savedAt = modifiedAt(failureFile);
  const files = globSync('**/*.{js,mjs,cjs,jsx,ts,mts,cts,tsx,sql,json}', {
    ignore: '**/node_modules',
    followSymbolicLinks: false,
  });
  const changed = files
    .map((file) => ({ file, at: modifiedAt(file) }))
    .filter(({ file, at }) => at > savedAt + SLACK_MILLIS && !isInCache(file) && !isWrittenByBarksim(file))
    .sort((one, other) => other.at - one.at)
    .map(({ file }) => file);
  if (changed.length === 0) return [];
  const used = findUsedPaths(entryFiles);
  // Check the parent too, because scenarios refer to migrations by folder.
  return changed.filter((file) => used.has(path.resolve(file)) || used.has(path.resolve(file, '..')));
}

/**
 * Finds the files in use by following every string that may be an import or a path, such as the one in
 * `nodeProcess('./shop.ts')`.
 */
function findUsedPaths(entryFiles: readonly string[]): Set<string> {
  const modules = new Set(entryFiles.filter(fs.existsSync).map((file) => path.resolve(file)));
  const paths: string[] = [];
  for (const file of modules) {
    if (!/\.[cm]?[jt]sx?$/.test(file) || file.includes('node_modules')) continue;
    for (const name of new Set(fs.readFileSync(file, 'utf8').match(QUOTED_PATH))) {
      const relative = path.resolve(file, '..', name);
      const module = findModule(name, file, 'import').path ?? findModule(relative, file, 'import').path;
      if (module !== undefined) modules.add(module);
      paths.push(relative);
    }
  }
  return new Set([...modules, ...paths]);
}

/** Recognizes failure files and shard results by the format name they start with. */
function isWrittenByBarksim(file: string): boolean {
  return file.endsWith('.json') && /^\{\s*"format": "barksim-/.test(fs.readFileSync(file, 'utf8'));
}

function modifiedAt(file: string): number {
  return fs.statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0;
}
