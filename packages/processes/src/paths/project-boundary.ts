/** Stops a program from loading real files outside its project by absolute path, such as `/etc/app/config.json`. */
import fs from 'node:fs';
import path from 'node:path';
import { findRepository, standingOf } from './git-files.ts';
import { toSimulatedPath } from './paths.ts';

/** Returns the outermost repository or workspace around a path, but stops at a repository that another one ignores. */
export function findProjectRoot(file: string): string | undefined {
  let root: string | undefined;
  for (let folder = path.dirname(file); folder !== path.dirname(folder); folder = path.dirname(folder)) {
    const isRepository = fs.existsSync(path.join(folder, '.git'));
    if (isRepository || fs.existsSync(path.join(folder, 'package.json'))) root = folder;
    if (isRepository && isIgnoredByOuterRepository(folder)) break;
  }
  return root;
}

/** True for a checkout in a home directory whose settings are kept in git, but not for a submodule. */
function isIgnoredByOuterRepository(repository: string): boolean {
  const outer = findRepository(toSimulatedPath(path.dirname(repository)));
  return outer !== undefined && standingOf(toSimulatedPath(repository), outer) === 'ignored';
}

/** Whether `file` is in the importer's repository or workspace, or in a dependency. True if there is no project. */
export function isInSameProject(file: string, importer: string): boolean {
  const root = findProjectRoot(importer);
  return root === undefined || file.startsWith(root + path.sep) || file.split(path.sep).includes('node_modules');
}
