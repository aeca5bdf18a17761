/** Stops a program from loading real files outside its project by absolute path, such as `/etc/app/config.json`. */
import fs from 'node:fs';
import path from 'node:path';

/** Returns the outermost repository or workspace that contains a file or directory. */
export function findProjectRoot(file: string): string | undefined {
  let root: string | undefined;
  for (let folder = path.dirname(file); folder !== path.dirname(folder); folder = path.dirname(folder))
    if (['package.json', '.git'].some((name) => fs.existsSync(path.join(folder, name)))) root = folder;
  return root;
}

/** Whether `file` is in the importer's repository or workspace, or in a dependency. True if there is no project. */
export function isInSameProject(file: string, importer: string): boolean {
  const root = findProjectRoot(importer);
  return root === undefined || file.startsWith(root + path.sep) || file.split(path.sep).includes('node_modules');
}
