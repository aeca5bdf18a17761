/** Stops a program from loading real files outside its project by absolute path, such as `/etc/app/config.json`. */
import fs from 'node:fs';
import path from 'node:path';
import { findRepository, standingOf } from './git-files.ts';
import { toSimulatedPath } from './paths.ts';

/**
 * Returns the outermost repository or package that contains a directory, which may be the directory itself. The search
 * stops at a repository that an outer one ignores. A repository that ignores the package is skipped, unless it has a
 * `package.json`.
 */
export function findProjectRoot(directory: string): string | undefined {
  let root: string | undefined;
  for (let folder = directory; folder !== path.dirname(folder); folder = path.dirname(folder)) {
    const isRepository = fs.existsSync(path.join(folder, '.git'));
    const isPackage = fs.existsSync(path.join(folder, 'package.json'));
    if (isPackage || (isRepository && (root === undefined || !isIgnoredFromOutside(root)))) root = folder;
    if (isRepository && isIgnoredFromOutside(folder)) break;
  }
  return root;
}

/** Whether an enclosing repository, such as one for dotfiles, ignores this folder. */
function isIgnoredFromOutside(folder: string): boolean {
  const outer = findRepository(toSimulatedPath(path.dirname(folder)));
  return outer !== undefined && standingOf(toSimulatedPath(folder), outer) === 'ignored';
}

/** Whether `file` is in the importer's repository or workspace, or in a dependency. True if there is no project. */
export function isInSameProject(file: string, importer: string): boolean {
  const root = findProjectRoot(path.dirname(importer));
  return root === undefined || file.startsWith(root + path.sep) || file.split(path.sep).includes('node_modules');
}
